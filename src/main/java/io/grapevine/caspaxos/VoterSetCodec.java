package io.grapevine.caspaxos;

import io.grapevine.atomic.Bytes;
import io.grapevine.protocol.MemberRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/** Encodes sets of voters and ballots. */
final class VoterSetCodec {

    /** No node comes near: it issues a few ballots for an operation. A higher one would leave none for the others. */
    static final long MAX_ROUND = 1L << 48;
    /** Names appear in logs, so they must be printable. */
    private static final Pattern NAME = Pattern.compile("\\p{Graph}+");

    private VoterSetCodec() {}

    static void write(MessageWriter out, Ballot ballot) {
        out.varint(ballot.round());
        if (ballot.round() > 0) {
            out.origin(ballot.proposer());
        }
    }

    static Ballot ballot(MessageReader in) {
        long round = in.varint(0, MAX_ROUND);
        if (round == 0) {
            return Ballot.NONE;
        }
        return new Ballot(round, in.origin());
    }

    /** The voter that was replaced has the name of one in the set, so that its place there is enough. */
    static void write(MessageWriter out, VoterSet set) {
        out.fixed64(set.era());
        out.varint(set.number());
        out.u8(set.voters().size());
        for (Voter voter : set.voters()) {
            out.bytes(Bytes.of(voter.name()));
            out.origin(voter.origin());
        }
        Voter replaced = set.replaced();
        if (replaced != null) {
            out.u8(set.voters().stream().map(Voter::name).toList().indexOf(replaced.name()));
            out.origin(replaced.origin());
        }
    }

    static VoterSet read(MessageReader in) {
        long era = in.clock();
        long number = in.count();
        int size = in.u8();
        if (size % 2 == 0 || size > VoterSet.MAX_VOTERS) {
            throw in.malformed("a set of " + size + " voters");
        }
        List<Voter> voters = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            String name = in.bytes(1, MemberRecord.MAX_NAME_BYTES).toString();
            if (!NAME.matcher(name).matches() || i > 0 && voters.get(i - 1).name().compareTo(name) >= 0) {
                throw in.malformed("names of voters that are invalid or not sorted");
            }
            voters.add(new Voter(name, in.origin()));
        }
        Voter replaced = null;
        if (number > 0) {
            int place = in.u8();
            if (place >= size) {
                throw in.malformed("a replaced voter that is not in its set");
            }
            replaced = new Voter(voters.get(place).name(), in.origin());
        }
        return new VoterSet(era, number, Collections.unmodifiableList(voters), replaced);
    }
}
