package io.grapevine.redis.lua;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Aborts the running script when it passes its limit of time or memory. The interpreter calls this object before each
 * instruction, and library functions call it before they do more than a fixed amount of work. For one thread.
 *
 * <p>Only the memory that the script can still reach counts. This class adds up estimates of what the script allocates, and measures the {@link LuaHeap} whenever
 * that sum has grown by half of the limit.
 */
public final class ScriptLimits {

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

    private final CallFrame[] frames = new CallFrame[MAX_DEPTH];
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
    /** The line at which the last function has ended. */
    private int lastLine;

    /** Sets how long the following scripts may run. */
    public void setMaxMillis(int millis) {
        maxMillis = millis;
    }

    /** Sets what the values of the following scripts may take. */
    public void setMaxBytes(long bytes) {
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
        lastLine = 0;
    }

    /** Forgets what the script has left on its stack. */
    void end() {
        while (depth > 0) {
            leave();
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

    /** Counts the work of parsing or comparing a value, if it is a string. */
    void useToRead(LuaValue value) {
        if (value instanceof LuaString text) {
            use(text.length() / BYTES_PER_STEP);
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
        checkMemory(length);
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
        if (depth > 0) {
            frames[depth - 1].pendingBytes += bytes;
        }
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
        long bytes = untracedBytes;
        for (int i = 0; i < depth; i++) {
            CallFrame frame = frames[i];
            bytes += frame.pendingBytes;
            heap.addRoot(frame.closure);
            Arrays.stream(frame.registers).forEach(heap::addRoot);
            heap.addRoots(frame.varargs);
            heap.addRoots(frame.rest);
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

    // ---- calls

    void enter(CallFrame frame) {
        if (depth == MAX_DEPTH) {
            throw tooDeep();
        }
        frames[depth++] = frame;
    }

    void leave() {
        lastLine = line();
        frames[--depth] = null;
    }

    static LimitExceeded tooDeep() {
        return new LimitExceeded("the script nests too many calls; allowed: " + MAX_DEPTH);
    }

    /** The line that is running; 0 if it is not known. */
    public int line() {
        return depth == 0 ? lastLine : frames[depth - 1].line();
    }

    /**
     * The prefix of an error message; empty if the level is no function of Lua.
     *
     * @param level 1 for the function that is running, 2 for its caller, and so on
     */
    String position(int level) {
        long remaining = level - 1L;
        int index = depth - 1;
        while (index >= 0 && remaining > 0) {
            remaining -= 1L + frames[index--].hiddenLevels;
        }
        return index >= 0 && remaining == 0 ? frames[index].position() : "";
    }
}
