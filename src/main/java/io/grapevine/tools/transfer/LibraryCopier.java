package io.grapevine.tools.transfer;

import io.grapevine.net.replies.ServerReply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Copies the libraries of {@code FUNCTION LOAD}. They belong to no database, so it never deletes one, and replaces one only where the transfer may
 * overwrite keys.
 */
final class LibraryCopier {

    private static final Pattern NAME = Pattern.compile("\\A#![^\\n]*?\\s[\"']?(?i:name)=[\"']?(\\w+)");

    private final OtherKeys otherKeys;
    private final Progress progress;
    /** The names of the libraries that are known to be equal on both sides, or were at an earlier time. */
    private final Set<String> copied = new HashSet<>();
    /** Why a library has not arrived, by its name. */
    private final SortedMap<String, String> refusals = new TreeMap<>();
    /** Why the libraries of the source are unknown; null if they are known. */
    private @Nullable String unreadable;
    private boolean areUnreadableMissing;

    LibraryCopier(OtherKeys otherKeys, Progress progress) {
        this.otherKeys = otherKeys;
        this.progress = progress;
    }

    static String count(int count) {
        return count + (count == 1 ? " library" : " libraries") + " of functions";
    }

    /** Returns the source code of a server's libraries. If it refuses, {@link #report} says so. */
    List<byte[]> read(Side source) throws IOException {
        unreadable = null;
        areUnreadableMissing = false;
        SortedMap<String, byte[]> sources = new TreeMap<>();
        for (RespConnection shard : source.shards()) {
            ServerReply reply = list(shard);
            sources.putAll(byName(reply));
            if (reply.isError()) {
                onUnreadable(source, reply.text());
            }
        }
        return new ArrayList<>(sources.values());
    }

    /** A server before Redis 7 has no such command. A later one counts its libraries in {@code INFO}, unless the user may not ask that either. */
    private void onUnreadable(Side source, String error) throws IOException {
        OptionalLong count = source.sum("memory", "number_of_libraries");
        areUnreadableMissing = count.orElse(0) > 0;
        if (areUnreadableMissing || count.isEmpty() && error.startsWith("NOPERM")) {
            unreadable = source + " refuses FUNCTION LIST WITHCODE: " + error;
        }
    }

    /** Loads the libraries that a server lacks. Fails before the first one if it would have to replace a library without permission. */
    void copy(List<byte[]> sources, Side destination) throws IOException {
        refusals.clear();
        for (RespConnection shard : sources.isEmpty() ? List.<RespConnection>of() : destination.shards()) {
            Map<String, byte[]> present = byName(list(shard));
            List<byte[]> missing = sources.stream().filter(source -> !Arrays.equals(source, present.get(nameOf(source)))).toList();
            for (byte[] source : missing) {
                if (present.containsKey(nameOf(source)) && !mayReplace(nameOf(source))) {
                    throw new TransferException(destination + " has another library with the name " + nameOf(source) + " already. Both --merge and --replace"
                            + " overwrite it");
                }
            }
            for (byte[] source : missing) {
                ServerReply reply = Side.checked(shard, mayReplace(nameOf(source)) ? shard.call("FUNCTION", "LOAD", "REPLACE", source)
                        : shard.call("FUNCTION", "LOAD", source));
                if (reply.isError()) {
                    refusals.put(nameOf(source), reply.text());
                }
            }
        }
        sources.stream().map(LibraryCopier::nameOf).filter(name -> !refusals.containsKey(name)).forEach(copied::add);
    }

    private boolean mayReplace(String name) {
        return otherKeys != OtherKeys.REFUSE || copied.contains(name);
    }

    /** Prints what has become of the libraries. Returns false if one is missing, or may be. */
    boolean report() {
        copied.removeAll(refusals.keySet());
        if (!copied.isEmpty()) {
            progress.say("Copied " + count(copied.size()) + ".");
        }
        refusals.forEach((name, reason) -> progress.say("The library " + name + " was not copied: " + reason));
        if (unreadable != null) {
            progress.say((areUnreadableMissing ? "No functions were copied, because " : "Functions, if there are any, were not copied, because ") + unreadable);
            progress.say("Permit that command and run the transfer again, or load the libraries yourself with FUNCTION LOAD. A user of Redis needs"
                    + " +function|list, and a token of Grapevine needs the read permission for all keys.");
        }
        return refusals.isEmpty() && unreadable == null;
    }

    /** Whether the source is known to have a library that has not arrived. */
    boolean isAnyMissing() {
        return !refusals.isEmpty() || areUnreadableMissing;
    }

    private static ServerReply list(RespConnection shard) throws IOException {
        return Side.checked(shard, shard.call("FUNCTION", "LIST", "WITHCODE"));
    }

    private static Map<String, byte[]> byName(ServerReply list) {
        Map<String, byte[]> sources = new TreeMap<>();
        for (ServerReply library : list.items()) {
            byte[] source = library.fields().getOrDefault("library_code", ServerReply.NULL).bytes();
            sources.put(nameOf(source), source);
        }
        return sources;
    }

    /** The name in the first line of a library. */
    private static String nameOf(byte[] source) {
        Matcher name = NAME.matcher(new String(source, StandardCharsets.ISO_8859_1));
        return name.find() ? name.group(1) : "without a name";
    }
}
