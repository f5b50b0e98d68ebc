package io.grapevine.config;

import static io.grapevine.config.InvalidConfigException.checkText;

import java.time.Duration;

/**
 * The {@code disk} section of the config: where a node writes snapshots and the log of strong keys. Without it, both kinds of keys are only in memory.
 *
 * @param directory the directory for the files, created if it is missing. A relative path begins where the process was started.
 *     Several nodes may use the same directory. No default.
 * @param interval the time from the end of one snapshot to the beginning of the next. 100 ms to 1 day.
 * @param sync when the log of strong keys is synced: {@link #SYNC_ALWAYS} (the default) or {@link #SYNC_EVERY_SECOND}
 * @param followsSize whether changes are appended every second, and a snapshot is written when they have grown. While
 *     they cannot be appended, {@code interval} is the upper limit. That is the default, with a limit of 30 s, unless
 *     the config sets an interval
 */
public record DiskConfig(String directory, Duration interval, String sync, boolean followsSize) {

    /** A write to a strong key is answered when a majority of the voters has synced it. */
    public static final String SYNC_ALWAYS = "always";
    /** A write to a strong key is answered when a majority of the voters has it in memory. */
    public static final String SYNC_EVERY_SECOND = "everysec";

    static final String SYNC_ALLOWED = "\"always\" or \"everysec\"";
    static final String DIRECTORY_ALLOWED = "the path of a directory, 1 to 4,096 characters";
    static final DurationRange INTERVAL = new DurationRange(Duration.ofMillis(100), Duration.ofDays(1));
    private static final int MAX_DIRECTORY_CHARACTERS = 4_096;

    public DiskConfig {
        checkText("disk.directory", directory, DiskConfig::isPath, DIRECTORY_ALLOWED);
        INTERVAL.check("disk.interval", interval);
        checkText("disk.sync", sync, DiskConfig::isSync, SYNC_ALLOWED);
    }

    /** Creates a config with a fixed interval. */
    public DiskConfig(String directory, Duration interval, String sync) {
        this(directory, interval, sync, false);
    }

    public DiskConfig(String directory, Duration interval) {
        this(directory, interval, SYNC_ALWAYS);
    }

    static boolean isSync(String text) {
        return text.equals(SYNC_ALWAYS) || text.equals(SYNC_EVERY_SECOND);
    }

    /** Whether the text can be the path of a file or directory. Whether the node can use it is checked when it starts. */
    static boolean isPath(String text) {
        return !text.isBlank() && text.length() <= MAX_DIRECTORY_CHARACTERS && text.indexOf('\0') < 0;
    }
}
