package io.grapevine.base;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Describes in plain words why something failed, for logs and responses. The message of an exception may be null, or only a path or a host name. */
public final class Reason {

    /** How Netty's native transports begin their messages: {@code bind(..) failed with error(-98): }, {@code io_uring connect(..) failed …}. */
    private static final Pattern SYSTEM_CALL = Pattern.compile("^(?:io_uring )?\\w+\\(\\.\\.\\) failed with error\\(-?\\d+\\): ");

    private Reason() {}

    /** The description; never null or empty. */
    public static String of(Throwable e) {
        Throwable cause = e.getCause();
        if (cause != null && (e instanceof CompletionException || e instanceof ExecutionException)) {
            return of(cause);
        }
        String message = e.getMessage() == null || e.getMessage().isBlank() ? null : e.getMessage();
        if (e instanceof FileSystemException file) {
            String why = file.getReason() == null ? ofFile(file) : file.getReason();
            return file.getFile() == null ? why : file.getFile() + ": " + why;
        } else if (e instanceof UnknownHostException && message != null && message.indexOf(' ') < 0) {
            return message + ": no address is known for this name";
        } else if (message != null) {
            return e instanceof IOException || e instanceof TimeoutException ? SYSTEM_CALL.matcher(message).replaceFirst("") : e.toString();
        }
        String known = known(e);
        return known == null ? e.getClass().getName() : known;
    }

    /** Describes exceptions that usually have no message; null for all others. */
    private static @Nullable String known(Throwable e) {
        return switch (e) {
            case ClosedChannelException _ -> "the connection or file is closed";
            case UnsupportedAddressTypeException _ -> "the socket cannot send to an address of this kind";
            case UnresolvedAddressException _ -> "no address is known for the name";
            // Java's HTTP client says the same for a name without an address.
            case ConnectException _ when e.getCause() instanceof UnresolvedAddressException ->
                "no address is known for the name";
            case ConnectException _ -> "nobody accepts connections at the address";
            case TimeoutException _ -> "it took too long";
            case CancellationException _ -> "it was cancelled";
            default -> null;
        };
    }

    private static String ofFile(FileSystemException e) {
        return switch (e) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "no such file or directory";
            case FileAlreadyExistsException _ -> "a file is in its place";
            case NotDirectoryException _ -> "it is not a directory";
            case DirectoryNotEmptyException _ -> "it is a directory with something in it";
            default -> e.getClass().getSimpleName();
        };
    }
}
