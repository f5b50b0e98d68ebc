package io.grapevine.jmh;

import com.sun.jna.Memory;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import io.grapevine.blobs.erasure.ErasureCode;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.hadoop.io.erasurecode.ErasureCoderOptions;
import org.apache.hadoop.io.erasurecode.rawcoder.RSRawDecoder;
import org.apache.hadoop.io.erasurecode.rawcoder.RSRawEncoder;
import org.jspecify.annotations.Nullable;

/** Four implementations of Reed-Solomon coding. Each codes the same stripe again and again. */
final class Coders {

    static final int PIECE_BYTES = 256 << 10;

    private Coders() {}

    /** One stripe of random bytes. */
    interface Coder {

        /** Computes the parity pieces. */
        void encode() throws Exception;

        /** Computes the first data pieces from the others, as many as there are parity pieces. */
        void rebuild() throws Exception;
    }

    /** Does nothing. */
    record Idle() implements Coder {

        @Override
        public void encode() {}

        @Override
        public void rebuild() {}
    }

    static Coder named(String name, int data, int parity) throws Exception {
        return switch (name) {
            case "Grapevine" -> new Packed(data, parity);
            case "Backblaze" -> new Backblaze(data, parity);
            case "Hadoop" -> new Hadoop(data, parity);
            case "ISA-L" -> new IsaL(data, parity);
            default -> throw new IllegalArgumentException("coder cannot be " + name + "; allowed: Grapevine, Backblaze, Hadoop, ISA-L");
        };
    }

    private static final class Packed implements Coder {

        private final ErasureCode code;
        private final long[][] data;
        private final long[][] parity;

        Packed(int data, int parity) {
            SplittableRandom random = new SplittableRandom(1);
            code = new ErasureCode(data, parity);
            this.data = IntStream.range(0, data).mapToObj(i -> random.longs(PIECE_BYTES / Long.BYTES).toArray()).toArray(long[][]::new);
            this.parity = new long[parity][PIECE_BYTES / Long.BYTES];
            encode();
        }

        @Override
        public void encode() {
            code.encode(data, parity);
        }

        @Override
        public void rebuild() {
            long[] @Nullable [] pieces = Arrays.copyOf(data, data.length + parity.length);
            System.arraycopy(parity, 0, pieces, data.length, parity.length);
            Arrays.fill(pieces, 0, Math.min(data.length, parity.length), null);
            code.rebuildData(pieces);
        }
    }

    /** The pure Java coder of Backblaze. Found at run time, because only the profile {@code bench} has it, and every build compiles this class. */
    private static final class Backblaze implements Coder {

        private final MethodHandle encode;
        private final MethodHandle rebuild;
        private final byte[][] pieces;
        private final boolean[] present;
        private final int lost;

        Backblaze(int data, int parity) throws Exception {
            SplittableRandom random = new SplittableRandom(1);
            pieces = new byte[data + parity][PIECE_BYTES];
            for (byte[] piece : pieces) {
                random.nextBytes(piece);
            }
            lost = Math.min(data, parity);
            present = new boolean[data + parity];
            Arrays.fill(present, lost, data + parity, true);
            MethodHandles.Lookup lookup = MethodHandles.publicLookup();
            Class<?> type = Class.forName("com.backblaze.erasure.ReedSolomon");
            Object coder = type.getMethod("create", int.class, int.class).invoke(null, data, parity);
            encode = lookup.findVirtual(type, "encodeParity", MethodType.methodType(void.class, byte[][].class, int.class, int.class)).bindTo(coder);
            rebuild = lookup.findVirtual(type, "decodeMissing",
                    MethodType.methodType(void.class, byte[][].class, boolean[].class, int.class, int.class)).bindTo(coder);
            encode();
        }

        @Override
        public void encode() throws Exception {
            call(encode, pieces, 0, PIECE_BYTES);
        }

        @Override
        public void rebuild() throws Exception {
            byte[][] all = pieces.clone();
            for (int i = 0; i < lost; i++) {
                all[i] = new byte[PIECE_BYTES];
            }
            call(rebuild, all, present, 0, PIECE_BYTES);
        }

        private static void call(MethodHandle method, Object... arguments) throws Exception {
            try {
                method.invokeWithArguments(arguments);
            } catch (Exception | Error e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** The pure Java coder of Apache Hadoop. */
    private static final class Hadoop implements Coder {

        private final RSRawEncoder encoder;
        private final RSRawDecoder decoder;
        private final byte[][] data;
        private final byte[][] parity;

        Hadoop(int data, int parity) throws Exception {
            SplittableRandom random = new SplittableRandom(1);
            encoder = new RSRawEncoder(new ErasureCoderOptions(data, parity));
            decoder = new RSRawDecoder(new ErasureCoderOptions(data, parity));
            this.data = new byte[data][PIECE_BYTES];
            this.parity = new byte[parity][PIECE_BYTES];
            for (byte[] piece : this.data) {
                random.nextBytes(piece);
            }
            encode();
        }

        @Override
        public void encode() throws Exception {
            encoder.encode(data, parity);
        }

        @Override
        public void rebuild() throws Exception {
            byte[] @Nullable [] pieces = Arrays.copyOf(data, data.length + parity.length);
            System.arraycopy(parity, 0, pieces, data.length, parity.length);
            int lost = Math.min(data.length, parity.length);
            Arrays.fill(pieces, 0, lost, null);
            decoder.decode(pieces, IntStream.range(0, lost).toArray(), new byte[lost][PIECE_BYTES]);
        }
    }

    /** Intel's library, written in assembly language. */
    private static final class IsaL implements Coder {

        private final int data;
        private final int lost;
        private final int parity;
        private final Memory encodeTables;
        private final Memory rebuildTables;
        private final Pointer dataPieces;
        private final Pointer parityPieces;
        private final Pointer present;
        private final Pointer rebuilt;
        /** Keeps the memory of all pieces from being freed. */
        private final Memory[] pieces;

        static {
            Native.register(IsaL.class, "isal");
        }

        private static native void gf_gen_rs_matrix(Pointer matrix, int rows, int columns);

        private static native int gf_invert_matrix(Pointer matrix, Pointer inverse, int size);

        private static native void ec_init_tables(int columns, int rows, Pointer matrix, Pointer tables);

        private static native void ec_encode_data(int length, int sources, int targets, Pointer tables, Pointer from, Pointer to);

        IsaL(int data, int parity) {
            this.data = data;
            this.parity = parity;
            lost = Math.min(data, parity);
            SplittableRandom random = new SplittableRandom(1);
            pieces = new Memory[data + parity + lost];
            for (int i = 0; i < pieces.length; i++) {
                byte[] bytes = new byte[PIECE_BYTES];
                random.nextBytes(bytes);
                pieces[i] = new Memory(PIECE_BYTES);
                pieces[i].write(0, bytes, 0, PIECE_BYTES);
            }
            dataPieces = pointers(0, data);
            parityPieces = pointers(data, parity);
            present = pointers(lost, data);
            rebuilt = pointers(data + parity, lost);
            Memory matrix = new Memory((long) (data + parity) * data);
            gf_gen_rs_matrix(matrix, data + parity, data);
            encodeTables = new Memory(32L * data * parity);
            ec_init_tables(data, parity, matrix.share((long) data * data), encodeTables);
            Memory inverse = new Memory((long) data * data);
            Memory rows = new Memory((long) data * data);
            rows.write(0, matrix.getByteArray((long) lost * data, data * data), 0, data * data);
            if (gf_invert_matrix(rows, inverse, data) != 0) {
                throw new IllegalStateException("the matrix of " + data + "+" + parity + " is singular");
            }
            rebuildTables = new Memory(32L * data * lost);
            ec_init_tables(data, lost, inverse, rebuildTables);
            encode();
        }

        private Pointer pointers(int from, int count) {
            Memory pointers = new Memory((long) count * Native.POINTER_SIZE);
            for (int i = 0; i < count; i++) {
                pointers.setPointer((long) i * Native.POINTER_SIZE, pieces[from + i]);
            }
            return pointers;
        }

        @Override
        public void encode() {
            ec_encode_data(PIECE_BYTES, data, parity, encodeTables, dataPieces, parityPieces);
        }

        @Override
        public void rebuild() {
            ec_encode_data(PIECE_BYTES, data, lost, rebuildTables, present, rebuilt);
        }
    }
}
