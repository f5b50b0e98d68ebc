package io.grapevine.tools.cli;

import io.grapevine.base.Reason;
import io.grapevine.ops.admin.redis.RestoreItem;
import io.grapevine.ops.admin.redis.RestoreOutcome;
import io.grapevine.tools.restore.KeySelection;
import io.grapevine.tools.restore.SavedKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "restore", headerHeading = "Example: grapevine restore monday.snapshot --prefix orders:%n%n",
        description = {"Loads the keys of a backup into the running cluster.",
            "It checks the whole file first. Keys that exist stay as they are, unless you pass --overwrite or --delete."})
final class RestoreCommand extends NodeCommand {

    private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** Further keys that were not restored are only counted. */
    private static final int MAX_SHOWN_FAILURES = 20;

    @Parameters(paramLabel = "FILE", description = "a backup, a snapshot or a file that a node has set aside; - for standard input")
    private Path file = Path.of("");

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "restores only the keys that begin with it; can be repeated")
    private List<String> prefixes = new ArrayList<>();

    @Option(names = "--database", paramLabel = "N", description = "restores only this database of Redis clients; default: all")
    private @Nullable Integer database;

    @Option(names = "--overwrite", description = "replaces keys that exist")
    private boolean overwrites;

    @Option(names = "--delete", description = "deletes the keys that the backup lacks, within --prefix and --database")
    private boolean deletes;

    @Option(names = "--dry-run", description = "checks the file and counts what would change, but changes nothing")
    private boolean isDryRun;

    private int failureCount;
    private long shownNanos;

    RestoreCommand(CommandContext context) {
        super(context);
    }

    /** {@code kubectl exec -i} hangs if the command ends before it has read its input. */
    @Override
    void afterFailure() throws InterruptedException {
        if (file.toString().equals("-")) {
            BackupInput.discard(context().in());
        }
    }

    @Override
    int run(ClusterClient client) {
        if (prefixes.contains("")) {
            // An unset shell variable must not select everything.
            throw new CommandFailure(ExitStatus.USAGE, "--prefix is empty; allowed: the beginning of keys, or no --prefix for all keys");
        } else if (database != null && database < 0) {
            throw new CommandFailure(ExitStatus.USAGE, "--database is " + database + "; allowed: 0 or more");
        }
        KeySelection selection = new KeySelection(prefixes, database);
        RestoreSender sender = new RestoreSender(client, overwrites, isDryRun, this::onFailed);
        sender.checkNode();
        try (BackupInput input = BackupInput.open(file, context())) {
            SavedKeys saved = check(input, selection);
            restore(saved, sender, new LiveKeys(client, selection));
            print(saved, sender);
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, "cannot read " + source() + ": " + Reason.of(e));
        } catch (OutOfMemoryError e) {
            throw new CommandFailure(ExitStatus.FAILED, "this command has run out of memory; give it more, as with JDK_JAVA_OPTIONS=-Xmx2g, or restore one --prefix at a time");
        }
        return failureCount == 0 ? ExitStatus.DONE : ExitStatus.REFUSED;
    }

    private SavedKeys check(BackupInput input, KeySelection selection) throws IOException {
        SavedKeys saved;
        try {
            saved = SavedKeys.check(input::read, selection);
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.FAILED, source() + " cannot be restored: " + Reason.of(e) + "." + input.advice() + " Nothing was changed");
        }
        if (saved.summary().trailingBytes() > 0) {
            say("warning: the backup is followed by " + saved.summary().trailingBytes() + " bytes of text, which are"
                    + " ignored. The command that saved it, such as 'kubectl run --rm', has probably added a line");
        }
        if (deletes && saved.isStale()) {
            throw new CommandFailure(ExitStatus.USAGE, "--delete is not safe with " + source() + ": it was taken with"
                    + " --stale, so it may lack keys that existed. Restore it without --delete. To replace a prefix,"
                    + " first remove its keys with 'grapevine rm --prefix'. Nothing was changed");
        } else if (deletes && !saved.isComplete()) {
            checkPartialDeletion(saved.describeStrongPrefixes());
        }
        if (!json()) {
            out().line("The backup of the cluster " + saved.summary().cluster() + " as of " + time(saved) + " is intact.");
            out().flush();
        }
        return saved;
    }

    /** @param covered the prefixes of which the file has all keys; null if it names none */
    private void checkPartialDeletion(@Nullable List<String> covered) {
        if (covered == null) {
            throw new CommandFailure(ExitStatus.USAGE, "--delete is not safe with " + source() + ": it may leave out strong keys, and does not say which prefixes"
                    + " were strong. Restore it without --delete. To replace a prefix, first remove its keys with 'grapevine rm --prefix'. Nothing was changed");
        }
        say("the file may leave out merged keys, so --delete applies only to atomic keys"
                + (covered.isEmpty() ? "" : " and to the prefixes that were strong then: " + String.join(", ", covered)));
    }

    private void restore(SavedKeys saved, RestoreSender sender, LiveKeys live) throws IOException {
        shownNanos = System.nanoTime();
        try {
            saved.forEach(item -> {
                boolean isFirst = !saved.hasFoundKeyOrLibrary();
                if (isFirst && saved.tokenFloor() != 0) {
                    sender.add(RestoreItem.tokenFloor(saved.tokenFloor()));
                    sender.flush();
                }
                sender.add(item);
                showProgress(() -> (int) (100 * saved.progress()) + " % of the keys are done");
            });
            sender.flush();
            if (deletes && saved.hasFoundKey()) {
                deleteOthers(saved, sender, live);
            } else if (deletes && saved.hasFoundKeyOrLibrary()) {
                say("the backup has only libraries of functions, so --delete deletes nothing");
            }
        } catch (CommandFailure e) {
            throw new CommandFailure(e.status(), "the restore has stopped: " + e.text().replaceFirst("\\.$", "") + ". " + counts(sender) + " Run it again to continue");
        }
        if (!saved.hasFoundKeyOrLibrary()) {
            throw new CommandFailure(ExitStatus.NOT_FOUND, "the backup has no keys" + (prefixes.isEmpty() ? "" : " that begin with " + String.join(" or ", prefixes))
                    + (database == null ? "" : " in database " + database) + ". Nothing was changed");
        }
    }

    /** Every file that passes {@link #check} covers the atomic keys. */
    private void deleteOthers(SavedKeys saved, RestoreSender sender, LiveKeys live) {
        live.forEachEntry((inDatabase, key) -> {
            if (saved.covers(inDatabase, key) && !saved.has(inDatabase, key)) {
                sender.add(new RestoreItem(RestoreItem.Kind.DELETE, inDatabase, key));
            }
            showProgress(() -> "looking for keys that the backup lacks; found " + keys(sender.count(RestoreOutcome.DELETED)));
        });
        live.forEachAtomicKey(key -> {
            if (!saved.hasAtomic(key)) {
                sender.add(new RestoreItem(RestoreItem.Kind.DELETE_ATOMIC, 0, key));
            }
        });
        sender.flush();
    }

    private void showProgress(Supplier<String> text) {
        if (System.nanoTime() - shownNanos >= PROGRESS_NANOS) {
            shownNanos = System.nanoTime();
            say(text.get());
        }
    }

    private void onFailed(RestoreItem item, String reason) {
        if (failureCount++ < MAX_SHOWN_FAILURES) {
            say(new String(item.key(), StandardCharsets.UTF_8) + (item.database() == 0 ? "" : " in database " + item.database()) + " is refused: " + reason);
        }
    }

    private void print(SavedKeys saved, RestoreSender sender) {
        if (!json()) {
            out().line(counts(sender));
            return;
        }
        StringBuilder json = new StringBuilder("{\"cluster\":" + Json.quote(saved.summary().cluster()) + ",\"time\":" + Json.quote(time(saved)) + ",\"dryRun\":" + isDryRun);
        for (RestoreOutcome outcome : List.of(RestoreOutcome.CREATED, RestoreOutcome.REPLACED, RestoreOutcome.KEPT, RestoreOutcome.EXPIRED, RestoreOutcome.DELETED,
                RestoreOutcome.FAILED)) {
            json.append(",\"").append(outcome.name().toLowerCase(Locale.ROOT)).append("\":").append(sender.count(outcome));
        }
        out().json(json.append('}').toString());
    }

    private String counts(RestoreSender sender) {
        long replaced = sender.count(RestoreOutcome.REPLACED);
        long kept = sender.count(RestoreOutcome.KEPT);
        long expired = sender.count(RestoreOutcome.EXPIRED);
        return (isDryRun ? "Would restore " : "Restored ") + keys(sender.count(RestoreOutcome.CREATED) + replaced)
                + (overwrites ? ", overwriting " + keys(replaced) : "")
                + (deletes ? (isDryRun ? ", and delete " : ", and deleted ") + keys(sender.count(RestoreOutcome.DELETED)) : "") + "."
                + (kept == 0 ? "" : " Skipped " + keys(kept) + " that the cluster has already; --overwrite replaces such keys.")
                + (expired == 0 ? "" : " Skipped " + keys(expired) + " whose ttl has run out.")
                + (failureCount == 0 ? "" : " The cluster refuses " + keys(failureCount) + ".");
    }

    private static String keys(long count) {
        return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? "key" : "keys");
    }

    private static String time(SavedKeys saved) {
        return Instant.ofEpochSecond(saved.summary().wallMillis() / 1_000).toString();
    }

    private String source() {
        return file.toString().equals("-") ? "the standard input" : file.toString();
    }
}
