package io.grapevine.redis.lua;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaFunction;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.DebugLib;

/**
 * Aborts the running script when it passes its limit of time or memory. LuaJ calls this object before each instruction, and library functions call it before
 * they do more than a fixed amount of work. For one thread.
 *
 * <p>Only the memory that the script can still reach counts. This class adds up estimates of what the script allocates, and measures the {@link LuaHeap} whenever
 * that sum has grown by half of the limit.
 */
public final class ScriptLimits extends DebugLib {

    /** The default of {@code redis.scriptTimeLimit}, and of Redis' {@code busy-reply-threshold}. */
    public static final int DEFAULT_MILLIS = 5_000;

    /** The longest string, reply of a command and result. */
    public static final long MAX_STRING_BYTES = 32L << 20;

    /** What the values of a script may take: a sixteenth of the heap, between 64 and 256 MiB. */
    public static final long DEFAULT_BYTES = Math.max(64L << 20, Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 16));

    /** Calls inside calls. More of them could exhaust the stack of the event loop. */
    public static final int MAX_DEPTH = 200;

    /** Frames of a small Java method: a thousand for a command, and the rest for {@link #SHALLOW_DEPTH} calls of Lua. */
    private static final int STACK_HEADROOM = 1_500;
    private static final int SHALLOW_DEPTH = 8;

    /** For code that only defines functions. Every node runs it, and all have to get the same result, so time is no measure. */
    static final int MAX_LOADING_STEPS = 1_000_000;

    /** The limit is one of processor time. On a busy machine, a script still ends so much later by the clock, because others wait for it. */
    private static final long MAX_DELAY_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** It never runs longer than this by the clock: a leader of strong keys is replaced after 10 s, and its successor would run the script again. */
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(8);

    /** A script that has used less than this part of its limit was paused with its process, and may go on. */
    private static final int PAUSED_SHARE = 10;

    /** Processor time is slow to read, so it is measured only from here on, and at most once in this period. */
    private static final long UNMEASURED_NANOS = 1_000_000;

    private static final int STEPS_BETWEEN_CHECKS = 256;
    private static final int BYTES_PER_STEP = 64;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final int[][] codes = new int[MAX_DEPTH][];
    private final LuaValue[][] stacks = new LuaValue[MAX_DEPTH][];
    private final int[][] lines = new int[MAX_DEPTH][];
    private final int[] positions = new int[MAX_DEPTH];
    private final @Nullable LuaClosure[] closures = new LuaClosure[MAX_DEPTH];
    private final @Nullable Varargs[] varargs = new Varargs[MAX_DEPTH];
    /** By depth, what the present instruction has allocated. A library function may hold that where no measurement finds it. */
    private final long[] instructionBytes = new long[MAX_DEPTH + 1];
    private int depth;
    private boolean hasReservedStack;
    private boolean mayHideCalls;

    private int maxMillis = DEFAULT_MILLIS;
    private long maxBytes = DEFAULT_BYTES;
    private boolean isLoading;

    private long steps;
    private long nextCheckSteps;
    private long startNanos;
    /** 0 until it is measured. */
    private long startCpuNanos;
    /** How long the script had run when its processor time was last compared with the limit. */
    private long measuredNanos;
    private long unmeasuredBytes;
    private long untracedBytes;
    private int errorLine;
    /** The line at which the last function has returned: a call behind {@code return} runs without the function that it stands in. */
    private int lastLine;

    /** Sets how long the following scripts may run. */
    public void setMaxMillis(int millis) {
        maxMillis = millis;
    }

    void setMaxBytes(long bytes) {
        maxBytes = bytes;
    }

    /** @param loads whether the code only defines functions */
    void begin(boolean loads) {
        isLoading = loads;
        depth = 0;
        hasReservedStack = false;
        steps = 0;
        nextCheckSteps = STEPS_BETWEEN_CHECKS;
        startNanos = System.nanoTime();
        startCpuNanos = 0;
        measuredNanos = 0;
        unmeasuredBytes = 0;
        untracedBytes = 0;
        instructionBytes[0] = 0;
        errorLine = 0;
        lastLine = 0;
    }

    /** Forgets what the script has left on its stack. */
    void end() {
        while (depth > 0) {
            onReturn();
        }
    }

    /** Aborts the script. It cannot catch that. */
    public static Error abort(String reason) {
        return new LimitExceeded(reason);
    }

    // ---- time

    /** Counts work, in steps of about one instruction. To be called before it is done. */
    public void use(long more) {
        steps += more;
        if (steps >= nextCheckSteps) {
            checkTime();
        }
    }

    /** To be called after work whose duration is unknown, such as a command. */
    public void checkTime() {
        nextCheckSteps = steps + STEPS_BETWEEN_CHECKS;
        if (isLoading) {
            if (steps > MAX_LOADING_STEPS) {
                throw new LimitExceeded("the script takes too long; allowed: " + MAX_LOADING_STEPS + " steps");
            }
            return;
        }
        long nanos = System.nanoTime() - startNanos;
        long maxNanos = TimeUnit.MILLISECONDS.toNanos(maxMillis);
        if (startCpuNanos == 0 && nanos > UNMEASURED_NANOS) {
            startCpuNanos = cpuNanos();
        } else if (nanos > maxNanos && nanos - measuredNanos > UNMEASURED_NANOS) {
            measuredNanos = nanos;
            if (cpuNanos() - startCpuNanos > (nanos > Math.min(maxNanos + MAX_DELAY_NANOS, MAX_NANOS) ? maxNanos / PAUSED_SHARE : maxNanos)) {
                throw new LimitExceeded("the script takes too long; allowed: " + maxMillis + " ms (redis.scriptTimeLimit)");
            }
        }
    }

    private static long cpuNanos() {
        return THREADS.isCurrentThreadCpuTimeSupported() ? THREADS.getCurrentThreadCpuTime() : System.nanoTime();
    }

    // ---- memory

    /** Counts a string. To be called before it is made. */
    public void useString(long length) {
        checkString(length);
        allocate(length);
    }

    /** Aborts the script if it cannot have a string of this length. */
    public void checkString(long length) {
        if (length > MAX_STRING_BYTES) {
            throw new LimitExceeded("the script makes too long strings; allowed: " + (MAX_STRING_BYTES >> 20) + " MiB each");
        }
    }

    /** Counts a value that a library function creates or puts into a table. */
    public void useValue() {
        allocate(LuaHeap.OBJECT_BYTES);
    }

    /** Counts memory that an object of Java holds for the script. No measurement finds it, so it counts until the script ends. */
    void useUntraced(long bytes) {
        untracedBytes += bytes;
        allocate(bytes);
    }

    private void allocate(long bytes) {
        instructionBytes[depth] += bytes;
        onAllocated(bytes);
    }

    /** Counts memory that is garbage by the next measurement, unless the script keeps a reference to it. */
    public void onAllocated(long bytes) {
        use(1 + bytes / BYTES_PER_STEP);
        unmeasuredBytes += bytes;
        if (unmeasuredBytes > maxBytes / 2) {
            unmeasuredBytes = 0;
            checkMemory(liveBytes());
        }
    }

    /** Aborts the script if it cannot have so much memory. */
    public void checkMemory(long bytes) {
        if (bytes > maxBytes) {
            throw new LimitExceeded("the script takes too much memory; allowed: " + (maxBytes >> 20) + " MiB");
        }
    }

    private long liveBytes() {
        LuaHeap heap = new LuaHeap();
        long bytes = untracedBytes + instructionBytes[depth];
        for (int frame = 0; frame < depth; frame++) {
            bytes += instructionBytes[frame];
            heap.addRoot(closures[frame]);
            Arrays.stream(stacks[frame]).forEach(heap::addRoot);
            Varargs more = varargs[frame];
            for (int i = more == null ? 0 : more.narg(); more != null && i > 0; i--) {
                heap.addRoot(more.arg(i));
            }
        }
        return bytes + heap.measure(maxBytes);
    }

    // ---- stack

    /**
     * Makes sure that there is enough stack left. To be called by library functions before they change anything outside of the sandbox. The probe is slow, so one
     * serves a whole script as long as its stack is known to be shallow.
     */
    public void reserveStack() {
        if (!isStackReserved()) {
            probeStack(STACK_HEADROOM);
            hasReservedStack = true;
        }
    }

    boolean isStackReserved() {
        return hasReservedStack && !mayHideCalls && depth <= SHALLOW_DEPTH;
    }

    private static int probeStack(int frames) {
        return frames == 0 ? 0 : 1 + probeStack(frames - 1);
    }

    /** To be called before a table gets a metatable, or a library function calls a value. Such calls can nest without any function of Lua in between. */
    void onHiddenCalls() {
        mayHideCalls = true;
    }

    /** The next script starts without the values of earlier ones. That is not so for a function, whose library can keep metatables. */
    void forgetHiddenCalls() {
        mayHideCalls = false;
    }

    // ---- lines

    /** The line that is running; 0 if it is not known. */
    public int line() {
        return line(1);
    }

    /** @param level 1 for the function that is running, 2 for its caller, and so on */
    int line(int level) {
        int frame = depth - level;
        if (frame < 0) {
            return level == 1 ? lastLine : 0;
        }
        return positions[frame] >= lines[frame].length ? 0 : lines[frame][positions[frame]];
    }

    /** The line at which the last error came up that was thrown inside of a function. */
    int errorLine() {
        return errorLine;
    }

    // ---- for LuaJ

    @Override
    public void onCall(LuaFunction function) {
        // Library functions count what they do.
    }

    @Override
    public void onCall(LuaClosure closure, Varargs arguments, LuaValue[] stack) {
        if (depth == MAX_DEPTH) {
            throw tooDeep();
        }
        codes[depth] = closure.p.code;
        lines[depth] = closure.p.lineinfo;
        stacks[depth] = stack;
        positions[depth] = 0;
        closures[depth] = closure;
        varargs[depth] = arguments;
        instructionBytes[++depth] = 0;
        onAllocated((long) LuaHeap.SLOT_BYTES * arguments.narg());
    }

    static LimitExceeded tooDeep() {
        return new LimitExceeded("the script nests too many calls; allowed: " + MAX_DEPTH);
    }

    @Override
    public void onInstruction(int position, Varargs arguments, int top) {
        use(1);
        int frame = depth - 1;
        positions[frame] = position;
        instructionBytes[depth] = 0;
        int instruction = codes[frame][position];
        switch (instruction & Lua.MASK_OP) {
            case Lua.OP_CONCAT -> beforeConcat(stacks[frame], Lua.GETARG_B(instruction), Lua.GETARG_C(instruction));
            case Lua.OP_NEWTABLE -> onAllocated(LuaHeap.OBJECT_BYTES + (long) LuaHeap.SLOT_BYTES * (Lua.GETARG_B(instruction) + Lua.GETARG_C(instruction)));
            case Lua.OP_CLOSURE -> onAllocated(LuaHeap.OBJECT_BYTES + (long) LuaHeap.SLOT_BYTES * stacks[frame].length);
            case Lua.OP_SETTABLE, Lua.OP_SETTABUP -> onAllocated(2 * LuaHeap.SLOT_BYTES);
            // Without a number, it puts all results of a call into a table.
            case Lua.OP_SETLIST -> onAllocated((long) LuaHeap.SLOT_BYTES * (Lua.GETARG_B(instruction) == 0 ? Math.max(0, top) : Lua.GETARG_B(instruction)));
            default -> { }
        }
    }

    /** Counts the new string. LuaJ shortens fractions to single precision, so they are replaced by their text before. */
    private void beforeConcat(LuaValue[] stack, int from, int to) {
        long length = 0;
        for (int i = from; i <= to; i++) {
            LuaString text = LuaText.of(stack[i]);
            if (text != null) {
                stack[i] = text;
                length += text.length();
            }
        }
        useString(length);
    }

    @Override
    public void onReturn() {
        lastLine = line();
        depth--;
        stacks[depth] = null;
        closures[depth] = null;
        varargs[depth] = null;
    }

    /** LuaJ asks for this when an error leaves the function in which it came up. */
    @Override
    public String traceback(int level) {
        errorLine = line();
        return "";
    }
}
