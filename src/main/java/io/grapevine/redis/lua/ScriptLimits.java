package io.grapevine.redis.lua;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaClosure;
import org.luaj.vm2.LuaFunction;
import org.luaj.vm2.LuaString;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.DebugLib;

/**
 * Counts what the running script uses, and ends it past a limit. LuaJ calls this object before each instruction, and library functions call it before
 * they do more than a fixed amount of work. For one thread.
 */
public final class ScriptLimits extends DebugLib {

    /**
     * Instructions, and what library functions count as such. Scripts of common libraries take fewer than 1,000. A million takes about 20 ms, and fills
     * at most about 30 MB with tables.
     */
    public static final int MAX_STEPS = 1_000_000;
    /** The strings that one script makes, also those that it has dropped again. */
    public static final long MAX_STRING_BYTES = 32L << 20;
    /** Calls inside calls. More of them could exhaust the stack of the event loop. */
    public static final int MAX_DEPTH = 200;
    /** A last resort, for what is slow although it takes few steps. It does not count the time in which the thread has to wait. */
    public static final int MAX_CPU_MILLIS = 250;

    /** Each write allows so many steps more, and so much time, so that a script can change as many entries as a transaction. */
    private static final int STEPS_PER_WRITE = 100;
    private static final long NANOS_PER_WRITE = 50_000;
    /** More writes allow no more. */
    public static final int MAX_WRITES = 100_000;

    /**
     * A cold JVM loads classes and interprets, for as long as its compiler gets no processor. Until the scripts of this process have used up
     * {@link #COLD_NANOS_LEFT}, each may take so much longer, and so much more for each command.
     */
    private static final long COLD_NANOS = 750_000_000;
    private static final long COLD_NANOS_PER_COMMAND = 1_000_000;
    private static final AtomicLong COLD_NANOS_LEFT = new AtomicLong(5_000_000_000L);
    /** One command can take long, so the processor time is read behind it if this much time has passed. */
    private static final long NANOS_BETWEEN_LOOKS = 5_000_000;
    private static final int STEPS_BETWEEN_LOOKS = 4_096;
    private static final int BYTES_PER_STEP = 64;
    private static final int STEPS_PER_TABLE = 4;
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final int[][] codes = new int[MAX_DEPTH][];
    private final LuaValue[][] stacks = new LuaValue[MAX_DEPTH][];
    private final int[][] lines = new int[MAX_DEPTH][];
    private final int[] positions = new int[MAX_DEPTH];
    private int depth;
    private int steps;
    private int nextLook;
    private long lastLookNanos;
    private int writes;
    private int commands;
    /** How much of the allowance for a cold JVM the script has used. */
    private long coldNanos;
    private long stringBytes;
    private long startNanos;
    private int errorLine;
    /** The line at which the last function has returned: a call behind {@code return} runs without the function that it stands in. */
    private int lastLine;

    void begin() {
        depth = 0;
        steps = 0;
        writes = 0;
        commands = 0;
        coldNanos = 0;
        lastLookNanos = System.nanoTime();
        nextLook = STEPS_BETWEEN_LOOKS;
        stringBytes = 0;
        startNanos = cpuNanos();
        errorLine = 0;
        lastLine = 0;
    }

    /** Forgets what the script has used, and left on its stack. */
    void end() {
        begin();
        Arrays.fill(stacks, null);
    }

    private static long cpuNanos() {
        return THREADS.isCurrentThreadCpuTimeSupported() ? THREADS.getCurrentThreadCpuTime() : System.nanoTime();
    }

    // ---- for library functions

    /** Counts work. To be called before it is done. */
    public void use(long more) {
        int allowed = MAX_STEPS + STEPS_PER_WRITE * writes;
        if (more > allowed - steps) {
            throw new LimitExceeded("the script takes too long; allowed: " + allowed + " steps");
        }
        steps += (int) more;
        if (steps >= nextLook) {
            checkTime();
        }
    }

    private void checkTime() {
        nextLook = steps + STEPS_BETWEEN_LOOKS;
        lastLookNanos = System.nanoTime();
        long allowedNanos = MAX_CPU_MILLIS * NANOS_PER_MILLI + NANOS_PER_WRITE * writes;
        long overNanos = cpuNanos() - startNanos - allowedNanos;
        if (overNanos > coldNanos) {
            boolean isCold = COLD_NANOS_LEFT.addAndGet(coldNanos - overNanos) >= 0;
            coldNanos = overNanos;
            if (!isCold || overNanos > COLD_NANOS + COLD_NANOS_PER_COMMAND * commands) {
                throw new LimitExceeded("the script takes too long; allowed: " + allowedNanos / NANOS_PER_MILLI + " ms of processor time");
            }
        }
    }

    /** The script is about to call a command. */
    public void onCommand() {
        commands++;
        if (System.nanoTime() - lastLookNanos > NANOS_BETWEEN_LOOKS) {
            checkTime();
        }
    }

    /** The script has called a command that writes. */
    public void onWrite() {
        writes = Math.min(MAX_WRITES, writes + 1);
    }

    /** Counts a string. To be called before it is made. */
    public void useString(long length) {
        checkString(length);
        long before = stringBytes;
        stringBytes += length;
        use(stringBytes / BYTES_PER_STEP - before / BYTES_PER_STEP);
    }

    /** Ends the script if it could not have a string of this length. */
    public void checkString(long length) {
        if (length > MAX_STRING_BYTES - stringBytes) {
            throw new LimitExceeded("the script makes too many or too long strings; allowed: " + (MAX_STRING_BYTES >> 20) + " MiB together");
        }
    }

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
        depth++;
        use(stack.length);
    }

    static LimitExceeded tooDeep() {
        return new LimitExceeded("the script nests too many calls; allowed: " + MAX_DEPTH);
    }

    @Override
    public void onInstruction(int position, Varargs arguments, int top) {
        use(1);
        int frame = depth - 1;
        positions[frame] = position;
        int instruction = codes[frame][position];
        switch (instruction & Lua.MASK_OP) {
            case Lua.OP_CONCAT -> beforeConcat(stacks[frame], Lua.GETARG_B(instruction), Lua.GETARG_C(instruction));
            case Lua.OP_NEWTABLE -> use(STEPS_PER_TABLE + Lua.GETARG_B(instruction) + Lua.GETARG_C(instruction));
            // Without a number, it puts all results of a call into a table.
            case Lua.OP_SETLIST -> use(Lua.GETARG_B(instruction) == 0 ? Math.max(0, top) : 0);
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
    }

    /** LuaJ asks for this when an error leaves the function in which it came up. */
    @Override
    public String traceback(int level) {
        errorLine = line();
        return "";
    }
}
