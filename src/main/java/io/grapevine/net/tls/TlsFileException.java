package io.grapevine.net.tls;

import java.nio.file.Path;

/** Thrown if a certificate or key cannot be used. The message is written for the user, and never contains a part of a key. */
public final class TlsFileException extends Exception {

    private static final long serialVersionUID = 1L;

    /**
     * @param field the config field or option that names the file
     * @param found what is wrong with the file, as the end of "found FILE, …"
     */
    TlsFileException(String field, Path file, String found, String allowed) {
        super(field + ": found " + file + ", " + found + "; allowed: " + allowed);
    }
}
