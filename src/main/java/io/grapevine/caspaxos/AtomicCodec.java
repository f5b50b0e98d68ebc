package io.grapevine.caspaxos;

import io.grapevine.caspaxos.AtomicMessage.Accept;
import io.grapevine.caspaxos.AtomicMessage.AcceptFirst;
import io.grapevine.caspaxos.AtomicMessage.Accepted;
import io.grapevine.caspaxos.AtomicMessage.NewestVoters;
import io.grapevine.caspaxos.AtomicMessage.Prepare;
import io.grapevine.caspaxos.AtomicMessage.PrepareFirst;
import io.grapevine.caspaxos.AtomicMessage.Promise;
import io.grapevine.caspaxos.AtomicMessage.ReadSealed;
import io.grapevine.caspaxos.AtomicMessage.Refused;
import io.grapevine.caspaxos.AtomicMessage.VotersQuery;
import io.grapevine.protocol.VoterMessage;

/**
 * Encodes the body of a {@link VoterMessage}: its type, the number of the request, and the fields of the type.
 *
 * <p>Words such as {@code clock} are those of docs/PROTOCOL.md.
 * <ul>
 *   <li>Requests: 1 asks for the newest voters. 2 prepares: {@code voters}; register, a varint 0 to 1,024, where 1,024 is the vote on the next set of
 *   voters; {@code ballot}, none to ask without a promise. 3 accepts: {@code voters}; register; {@code ballot}; {@code decision}, a set of voters
 *   only for register 1,024. 4 reads a sealed register: {@code voters}; register. 5 prepares the first voters: {@code ballot}. 6 accepts them: {@code
 *   ballot}; {@code voters}.
 *   <li>Answers: 7 promise: {@code ballot} of what was accepted, or none; after one, {@code decision}. 8 accepted. 9 refused: the {@code ballot} that
 *   was promised. 10 newest voters: {@code u8}, 1 if all registers are there, 2 if {@code voters} follow.
 *   <li>{@code ballot}: round, a varint up to 2^48; after any but 0, which is none, the 16 bytes of the proposer's origin.
 *   <li>{@code voters}: era {@code clock}; number {@code count}; {@code u8} how many, an odd number up to 7; for each, sorted by name, its name as in
 *   {@code member} and its origin's 16 bytes. After a number above 0: {@code u8} the place of the voter that was replaced, from 0 on, and the 16
 *   bytes of its former origin.
 *   <li>{@code decision}: {@code flag}; {@code voters} after 1, {@code register} after 0.
 *   <li>{@code register}: changes {@code count}; last version {@code clock}; {@code u8} how many changes are remembered, up to 32; for each, the
 *   earliest first, its position as a varint and its {@code ballot}. Then a varint with how many keys there are; for each, sorted by its bytes, the
 *   key, its version {@code clock}, value, content type. Then a varint with how many locks there are; for each, sorted, its name, token {@code
 *   clock}, ttl in milliseconds as a varint, renewal {@code clock}, holder. Keys, values and the like are a varint n and n bytes. No version is above
 *   the last one.
 * </ul>
 */
final class AtomicCodec {

    private static final int VOTERS_QUERY = 1;
    private static final int PREPARE = 2;
    private static final int ACCEPT = 3;
    private static final int READ_SEALED = 4;
    private static final int PREPARE_FIRST = 5;
    private static final int ACCEPT_FIRST = 6;
    private static final int PROMISE = 7;
    private static final int ACCEPTED = 8;
    private static final int REFUSED = 9;
    private static final int NEWEST_VOTERS = 10;

    private static final int COMPLETE = 1;
    private static final int WITH_VOTERS = 2;

    private AtomicCodec() {}

    static VoterMessage encode(AtomicMessage message) {
        MessageWriter out = new MessageWriter();
        writeBody(out, message);
        return new VoterMessage(out.toBytes());
    }

    private static void writeBody(MessageWriter out, AtomicMessage message) {
        out.u8(type(message));
        out.fixed64(message.request());
        if (message instanceof Prepare prepare) {
            VoterSetCodec.write(out, prepare.set());
            out.varint(prepare.register());
            VoterSetCodec.write(out, prepare.ballot());
        } else if (message instanceof Accept accept) {
            VoterSetCodec.write(out, accept.set());
            out.varint(accept.register());
            VoterSetCodec.write(out, accept.ballot());
            writeDecision(out, accept.decision());
        } else if (message instanceof ReadSealed read) {
            VoterSetCodec.write(out, read.set());
            out.varint(read.register());
        } else if (message instanceof PrepareFirst prepare) {
            VoterSetCodec.write(out, prepare.ballot());
        } else if (message instanceof AcceptFirst accept) {
            VoterSetCodec.write(out, accept.ballot());
            VoterSetCodec.write(out, accept.set());
        } else if (message instanceof Promise promise) {
            VoterSetCodec.write(out, promise.accepted());
            if (promise.decision() != null) {
                writeDecision(out, promise.decision());
            }
        } else if (message instanceof Refused refused) {
            VoterSetCodec.write(out, refused.promised());
        } else if (message instanceof NewestVoters newest) {
            out.u8((newest.complete() ? COMPLETE : 0) | (newest.set() == null ? 0 : WITH_VOTERS));
            if (newest.set() != null) {
                VoterSetCodec.write(out, newest.set());
            }
        }
    }

    private static int type(AtomicMessage message) {
        return message instanceof VotersQuery ? VOTERS_QUERY
                : message instanceof Prepare ? PREPARE
                : message instanceof Accept ? ACCEPT
                : message instanceof ReadSealed ? READ_SEALED
                : message instanceof PrepareFirst ? PREPARE_FIRST
                : message instanceof AcceptFirst ? ACCEPT_FIRST
                : message instanceof Promise ? PROMISE
                : message instanceof Accepted ? ACCEPTED
                : message instanceof Refused ? REFUSED
                : NEWEST_VOTERS;
    }

    /** The first byte tells whether it is a set of voters. */
    private static void writeDecision(MessageWriter out, Decision decision) {
        out.u8(decision instanceof VoterSet ? 1 : 0);
        if (decision instanceof VoterSet set) {
            VoterSetCodec.write(out, set);
        } else {
            RegisterCodec.write(out, (Register) decision);
        }
    }

    /** @throws IllegalArgumentException if it is malformed */
    static AtomicMessage decode(VoterMessage encoded) {
        MessageReader in = new MessageReader(encoded.body().toArray());
        AtomicMessage message = readBody(in);
        if (in.remaining() > 0) {
            throw in.malformed(in.remaining() + " bytes too many");
        }
        return message;
    }

    private static AtomicMessage readBody(MessageReader in) {
        int type = in.u8();
        long request = in.fixed64();
        return switch (type) {
            case VOTERS_QUERY -> new VotersQuery(request);
            case PREPARE -> new Prepare(request, VoterSetCodec.read(in), register(in), VoterSetCodec.ballot(in));
            case ACCEPT -> accept(in, request);
            case READ_SEALED -> new ReadSealed(request, VoterSetCodec.read(in), register(in));
            case PREPARE_FIRST -> new PrepareFirst(request, issued(in));
            case ACCEPT_FIRST -> new AcceptFirst(request, issued(in), VoterSetCodec.read(in));
            case PROMISE -> {
                Ballot accepted = VoterSetCodec.ballot(in);
                yield new Promise(request, accepted, accepted.equals(Ballot.NONE) ? null : decision(in));
            }
            case ACCEPTED -> new Accepted(request);
            case REFUSED -> new Refused(request, issued(in));
            case NEWEST_VOTERS -> newestVoters(in, request);
            default -> throw in.malformed("unknown type of message between voters: " + type);
        };
    }

    private static Accept accept(MessageReader in, long request) {
        VoterSet set = VoterSetCodec.read(in);
        int register = register(in);
        Ballot ballot = issued(in);
        Decision decision = decision(in);
        if (decision instanceof VoterSet != (register == AtomicMessage.NEXT_SET)) {
            throw in.malformed("a decision of the wrong kind for register " + register);
        }
        return new Accept(request, set, register, ballot, decision);
    }

    private static NewestVoters newestVoters(MessageReader in, long request) {
        int flags = in.u8();
        if (flags > (COMPLETE | WITH_VOTERS)) {
            throw in.malformed("unknown flags of the newest voters: " + flags);
        }
        return new NewestVoters(request, (flags & WITH_VOTERS) == 0 ? null : VoterSetCodec.read(in), (flags & COMPLETE) != 0);
    }

    private static Decision decision(MessageReader in) {
        return in.varint(0, 1) == 1 ? VoterSetCodec.read(in) : RegisterCodec.read(in);
    }

    private static int register(MessageReader in) {
        return (int) in.varint(0, AtomicMessage.NEXT_SET);
    }

    /** A ballot that a proposer has issued, so not {@link Ballot#NONE}. */
    private static Ballot issued(MessageReader in) {
        Ballot ballot = VoterSetCodec.ballot(in);
        if (ballot.equals(Ballot.NONE)) {
            throw in.malformed("no ballot where one is required");
        }
        return ballot;
    }
}
