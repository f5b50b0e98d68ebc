package io.grapevine.disk;

import io.grapevine.driver.NodeDriver;
import io.grapevine.membership.AddressBook;
import io.grapevine.roster.Roster;
import java.io.IOException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a node's roster and the addresses of its seats on disk. It has its own thread, so that no change waits for a
 * snapshot. Thread-safe.
 */
public final class RosterSaver {

    private static final long RETRY_MILLIS = 1_000;

    private final NodeDriver driver;
    private final RosterStore store;
    private final AddressFile addresses;
    private final AtomicReference<@Nullable AddressBook> unsavedBook = new AtomicReference<>();
    private final ScheduledThreadPoolExecutor thread;
    /** Whether the node waits for a save. Guarded by the node's lock. */
    private boolean isSaving;
    /** Whether that save has failed, and left an outdated file behind. Only for the thread. */
    private boolean isUnconfirmed;

    public RosterSaver(NodeDriver driver, SnapshotSettings settings) {
        this.driver = driver;
        this.store = new RosterStore(settings, driver::report);
        this.addresses = new AddressFile(settings.directory(), settings.name());
        this.thread = new ScheduledThreadPoolExecutor(
                1, task -> Snapshots.daemon("roster-" + settings.name(), task), new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Gives the node the roster of its previous run. To be called before the snapshots are loaded. Blocks. */
    public void start(Snapshots snapshots) {
        Roster loaded = load();
        if (store.hasLostRoster()) {
            driver.run((node, now) -> node.onRosterLost());
        }
        snapshots.beforePublish(store::announce);
        AddressBook book = addresses.load();
        driver.run((node, now) -> {
            node.restoreRoster(now, loaded, this::save);
            node.restoreAddressBook(book, this::saveBook);
        });
        var _ = thread.scheduleWithFixedDelay(this::retry, RETRY_MILLIS, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Closes this as soon as the node waits for no save. Returns whether all writing has ended. */
    public boolean tryClose() {
        if (driver.<Boolean>call((node, now) -> !isSaving)) {
            close();
        }
        return thread.isTerminated();
    }

    /** Finishes the current save, and begins no other. */
    public void close() {
        thread.shutdown();
    }

    private @Nullable Roster load() {
        byte[] bytes = store.load();
        try {
            return bytes == null ? null : Roster.decode(bytes);
        } catch (IOException e) {
            store.onDamaged(e);
            return null;
        }
    }

    private void save(Roster roster) {
        isSaving = true;
        thread.execute(() -> {
            isUnconfirmed = !store.save(roster.encode());
            if (!isUnconfirmed) {
                confirm();
            }
        });
    }

    private void saveBook(AddressBook book) {
        unsavedBook.set(book);
        thread.execute(this::writeBook);
    }

    private void writeBook() {
        AddressBook book = unsavedBook.get();
        if (book != null && addresses.trySave(book)) {
            unsavedBook.compareAndSet(book, null);
        }
    }

    private void retry() {
        writeBook();
        if ((isUnconfirmed || store.isFailing()) && store.rewrite() && isUnconfirmed) {
            isUnconfirmed = false;
            confirm();
        }
    }

    private void confirm() {
        driver.run((node, now) -> {
            isSaving = false;
            node.onRosterSaved(now);
        });
    }
}
