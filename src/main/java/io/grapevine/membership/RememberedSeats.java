package io.grapevine.membership;

import io.grapevine.base.Address;
import io.grapevine.base.Origin;
import io.grapevine.membership.AddressBook.Seat;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Maintains this node's {@link AddressBook}, so that seats find each other after a restart while all seeds are down.
 *
 * <p>Why does the book have origins? Another cluster can have the same addresses, the same names and even an equal
 * roster, but only members learn an origin. So {@link RestartWatch} pings a seat under its last known origin, and
 * {@link Introductions} admits the caller only at the node that has or had that origin.
 */
final class RememberedSeats {

    /** Runs that meet no peer do not count, so a crash loop in isolation displaces nothing. */
    static final int MAX_OWN_ORIGINS = 64;

    private final LocalMember self;
    private final MemberTable table;
    private AddressBook book;
    private Consumer<AddressBook> saver = unsaved -> {};

    RememberedSeats(MembershipContext common) {
        this.self = common.self();
        this.table = common.table();
        this.book = AddressBook.empty(self.record().gossip());
    }

    /** Discards a book that was written at another address: a copy of a disk must not join the original's cluster. */
    void restore(@Nullable AddressBook loaded, boolean hasRoster, Consumer<AddressBook> diskSaver) {
        saver = diskSaver;
        if (loaded != null
                && hasRoster
                && loaded.ownAddress().equals(self.record().gossip())) {
            book = loaded;
        } else if (loaded != null) {
            saver.accept(book);
        }
    }

    /** Records the live members with these names, keeps the entries of the absent ones, and drops all others. */
    void update(List<String> names) {
        List<Seat> seats = new ArrayList<>();
        for (String name : names) {
            MemberRow live = table.liveByName(name);
            Seat seat = live == null ? named(name) : new Seat(name, live.origin(), live.address());
            if (seat != null) {
                seats.add(seat);
            }
        }
        AddressBook next = new AddressBook(self.record().gossip(), ownOrigins(), seats);
        if (!next.equals(book)) {
            book = next;
            saver.accept(next);
        }
    }

    AddressBook book() {
        return book;
    }

    @Nullable
    Seat named(String name) {
        return book.seats().stream()
                .filter(seat -> seat.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    boolean hasSeat(Origin origin) {
        return book.seats().stream().anyMatch(seat -> seat.origin().equals(origin));
    }

    boolean hasSeatAt(Address address) {
        return book.seats().stream().anyMatch(seat -> seat.address().equals(address));
    }

    /** Whether an earlier run of this node had this origin. */
    boolean wasSelf(@Nullable Origin origin) {
        return origin != null
                && !origin.equals(self.origin())
                && book.ownOrigins().contains(origin);
    }

    private List<Origin> ownOrigins() {
        if (table.live().isEmpty() || book.ownOrigins().contains(self.origin())) {
            return book.ownOrigins();
        }
        List<Origin> origins = new ArrayList<>(book.ownOrigins());
        origins.add(self.origin());
        return origins.stream()
                .skip(Math.max(0, origins.size() - MAX_OWN_ORIGINS))
                .toList();
    }
}
