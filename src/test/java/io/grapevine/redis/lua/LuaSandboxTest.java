package io.grapevine.redis.lua;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests what scripts can do, and what they cannot. RedisScriptLaws compares the language with that of Redis. */
final class LuaSandboxTest {

    private final LuaSandbox sandbox = new LuaSandbox(LuaSandbox.SCRIPT_NAME);

    private LuaValue run(String script) throws ScriptException {
        return sandbox.run(LuaSandbox.compile(script.getBytes(UTF_8), LuaSandbox.SCRIPT_NAME), List.of("key".getBytes(UTF_8)), List.of("one".getBytes(UTF_8)), result -> { });
    }

    private String text(String script) throws ScriptException {
        LuaString text = LuaText.of(run("return " + script));
        return text == null ? "no text" : text.toString();
    }

    private String error(String script) {
        return Objects.requireNonNull(catchThrowableOfType(ScriptException.class, () -> run(script)).getMessage());
    }

    @Test
    void runsTheLibraries() throws ScriptException {
        String cases = """
                KEYS[1] .. ARGV[1] => keyone
                10 / 2 .. ' ' .. 1 / 3 .. ' ' .. 2 ^ 53 .. ' ' .. 1e15 => 5 0.33333333333333 9.007199254741e+15 1e+15
                ('abc'):upper() .. ('x'):rep(3) => ABCxxx
                table.concat({('hello world'):find('(o)%s(w)')}, ' ') => 5 7 o w
                ('k=v, a=b'):gsub('(%w+)=(%w+)', '%2=%1') => v=k, b=a
                ('abc'):gsub('', '-') => -a-b-c-
                ('hello'):gsub('l', function(x) return x:upper() end, 1) => heLlo
                ('THE (quick) fox'):match('%f[%a]%a+%f[%A]') => THE
                ('f(a(b)c)d'):match('%b()') => (a(b)c)
                string.format('%5.2f|%-5d|%05d|%x|%q|%.3s|%g|%e', 3.14159, 42, -42, 255, 'a"b', 'abcd', 1e20, 12345.678) \
                => ' 3.14|42   |-0042|ff|"a\\"b"|abc|1e+20|1.234568e+04
                cjson.encode({1, 2, {a = '/x'}, cjson.null}) => [1,2,{"a":"\\/x"},null]
                cjson.encode(cjson.decode('{"a":[1,2.5,null,"\\\\u00e9"]}')) => {"a":[1,2.5,null,"é"]}
                select(2, cjson.encode_sparse_array(true), cjson.encode({[50] = 1})) => {"50":1}
                select(2, cjson.encode_number_precision(3), cjson.encode({3.14159, 100000, 7})) => [3.14,1e+05,7]
                cjson.encode_number_precision() .. ' ' .. cjson.encode_max_depth(7) .. ' ' .. cjson.decode_max_depth() => 14 7 1000
                select(2, pcall(function() cjson.decode_max_depth(1) return cjson.decode('[[1]]') end)) \
                => user_script:1: Found too many nested data structures (2) at character 2
                cjson.new().encode({1}) => [1]
                bit.band(0xff, 0x0f) .. bit.tohex(-1) .. bit.lshift(1, 31) => 15ffffffff-2147483648
                bit.tohex(65535, -2147483648) .. bit.tohex(255, 2) => 0000FFFFff
                loadstring('return 1 + 1')() => 2
                select('#', 1, nil, nil) => 3
                tostring(select(2, pcall(error, {}))):sub(1, 6) => table:
                math.max(1, 2) + math.floor(3.7) => 5
                """;
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" => ", 2);
            assertThat(text(parts[0])).as(parts[0]).isEqualTo(parts[1].startsWith("'") ? parts[1].substring(1) : parts[1]);
        }
        assertThat(text("(function() local t = {5, 2, 8}; t[5] = 1; t[4] = 9; table.sort(t); return table.concat(t, ' ') end)()")).isEqualTo("1 2 5 8 9");
    }

    @Test
    void saysWhereAnErrorCameUp() {
        assertThat(error("local a\n\na.b = 1")).isEqualTo("user_script:3: attempt to index local 'a' (a nil value)");
        assertThat(error("\nerror('no')")).isEqualTo("user_script:2: no");
        assertThat(error("\nlocal a\na()")).isEqualTo("user_script:3: attempt to call local 'a' (a nil value)");
        assertThat(error("\nreturn ('x'):rep({})"))
                .isEqualTo("user_script:2: bad argument #1 to 'rep' (number expected, got table)");
        assertThat(error("x x")).startsWith("user_script:1: ");
        assertThat(catchThrowableOfType(ScriptException.class, () -> run("pcall(error, 'x')\n\nerror({})")).line()).isEqualTo(3);
    }

    /** A way out would be a file, a process, a class, another thread, bytecode, or anything that another script sees. */
    @Test
    void letsNoScriptOut() throws ScriptException {
        for (String name : List.of("io", "os", "package", "require", "debug", "coroutine", "dofile", "loadfile",
                "print", "module")) {
            assertThat(error("return " + name)).as(name).contains("nonexistent global variable '" + name + "'");
        }
        for (String change : List.of("x = 1", "_G.x = 1", "rawset(_G, 'x', 1)", "string.rep = nil", "rawset(string, 'x', 1)", "table.insert(string, 1)",
                "setmetatable(_G, {})", "setmetatable(string, {})", "table.sort = 1", "KEYS = 1", "local t = _G; t.ARGV = {}")) {
            assertThat(error(change)).as(change).contains("Attempt to modify a readonly table");
        }
        assertThat(text("tostring(getmetatable(''))")).isEqualTo("nil");
        assertThat(text("tostring(getmetatable(string))")).isEqualTo("nil");
        assertThat(text("select(2, loadstring('\\27Lua'))")).isEqualTo("the script is bytecode; allowed: text");
        run("cjson.encode_sparse_array(true)");
        assertThat(error("return cjson.encode({[50] = 1})")).contains("excessively sparse");
        run("KEYS.leak = 1 ARGV[7] = 1");
        assertThat(text("tostring(KEYS.leak) .. tostring(ARGV[7])")).isEqualTo("nilnil");
    }

    /** Each line keeps its values in another place. */
    @Test
    void endsWhatKeepsTooMuchMemory() {
        sandbox.limits().setMaxBytes(1 << 20);
        String cases = """
                local t = {} while true do t[#t + 1] = {} end
                local t, r = {}, {} for i = 1, 8000 do t[i] = i end while true do r[#r + 1] = {unpack(t)} end
                local t = {} for i = 1, 1e9 do t[i] = i end
                local t = {} for i = 1, 1e9 do table.insert(t, i) end
                local t = {} for i = 1, 1e9 do rawset(t, i, i) end
                for i = 1, 1e9 do ARGV['k' .. i] = true end
                local t = {} while true do t = setmetatable({}, t) end
                local f while true do local g = f f = function() return g end end
                local function f(...) return f(('x'):rep(1e5), ...) end f()
                local t = {} for i = 1, 1e9 do t[i] = (('x'):rep(1e5)):gmatch('x') end
                local t = {} for i = 1, 1e9 do t[i] = loadstring('return "' .. ('x'):rep(1e5) .. '"') end
                cjson.decode('[' .. ('[],'):rep(1e5) .. '[]]')
                """;
        for (String script : cases.lines().toList()) {
            assertThat(error(script)).as(script).contains("too much memory; allowed: 1 MiB");
        }
    }

    @Test
    void garbageAndSharedValuesDoNotCountAsMemory() throws ScriptException {
        sandbox.limits().setMaxBytes(1 << 20);
        assertThat(run("local s, t = ('x'):rep(1e5), {} "
                + "for i = 1, 1000 do t[i] = s local garbage = {s .. i} end return #t")).isEqualTo(LuaNumber.of(1000));
    }

    /** Each line is a script that would take all time or memory, and a word of the limit that ends it. */
    @Test
    void endsWhatTakesTooMuch() {
        String cases = """
                while true do end => too long
                while true do pcall(error, 'x') end => too long
                pcall(function() while true do end end) => too long
                local function f() return f() end return f() => too long
                return ('a'):rep(30000):find(('.-'):rep(8) .. 'b') => too long
                return ('a'):rep(30000):find(('a*'):rep(30) .. 'b') => too long
                local s = 'x' while true do s = s .. s end => strings
                return ('x'):rep(1e9) => strings
                local s = ('x'):rep(1e6) return (s:gsub('x', s)) => strings
                local s = ('x'):rep(1e6) local t = {} for i = 1, 1000 do t[i] = s end return table.concat(t) => strings
                return string.format(('%99d'):rep(1e6), 1) => 'format'
                local function f(n) return 1 + f(n + 1) end f(1) => nests
                local t = setmetatable({}, {}) getmetatable(t).__index = function(s, k) return s[k] end return t.x => nests
                return tostring(setmetatable({}, {__tostring = tostring})) => nests
                return assert(loadstring(('('):rep(1e5))) => syntax levels
                return assert(loadstring(('do '):rep(1e5))) => syntax levels
                return assert(loadstring('return ' .. ('1,'):rep(1e5) .. 1)) => too complex
                local s = ('1'):rep(1e6) while true do local n = s + 1 end => too long
                local t = {} for i = 1, 1e3 do t[i] = i end table.insert(t, -2^31, 1) => too long
                return ('a'):rep(300):find(('a?'):rep(300) .. 'b') => too complex
                return unpack({}, 1, 1e8) => too many results
                """;
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" => ");
            sandbox.limits().setMaxMillis(parts[1].equals("too long") ? 20 : ScriptLimits.DEFAULT_MILLIS);
            assertThat(error(parts[0]).toLowerCase(Locale.ROOT)).as(parts[0]).contains(parts[1]);
        }
    }

    @Test
    void nestsCallsUpToTheStatedLimit() throws ScriptException {
        String nest = "local function f(n) return n == 1 and 1 or 1 + f(n - 1) end return f";
        run(nest + "(199)");
        assertThat(error(nest + "(201)")).contains("allowed: 200");
    }

    @Test
    void probesTheStackAgainWhereverItMayBeDeep() throws ScriptException {
        List<Boolean> probes = new ArrayList<>();
        sandbox.addLibrary("own", library -> library.define("command", arguments -> {
            probes.add(!sandbox.limits().isStackReserved());
            sandbox.limits().reserveStack();
            return Varargs.NONE;
        }));
        for (String deep : List.of("pcall(own.command)", "xpcall(own.command, error)", "setmetatable({}, {__call = own.command})()", "table.sort({1, 2}, own.command)",
                "string.gsub('a', 'a', own.command)", "local function f(n) if n == 0 then own.command() else f(n - 1) end end f(10)")) {
            probes.clear();
            run("own.command() own.command() " + deep);
            assertThat(probes).as(deep).startsWith(true, false, true);
        }
    }

    @Test
    void goesOnAfterATailCall() throws ScriptException {
        assertThat(text("(function() local function f(n) if n == 0 then return 'done' end return f(n - 1) end return f(20000) end)()")).isEqualTo("done");
    }

    /** Redis refuses these, but a stored library may have them. */
    @Test
    void acceptsTheStatementsOfLua52() throws ScriptException {
        String script = """
                local kept, i = {}, 0;;
                ::again:: local copy = i
                i = i + 1
                for j = 1, 3 do
                  if j ~= i then goto continue end
                  kept[#kept + 1] = function() return copy .. j end
                  ::continue::
                end
                if i < 2 then goto again end
                return kept[1]() .. kept[2]()""";
        assertThat(run(script)).isEqualTo(LuaString.of("0112"));
        assertThat(error("do ::inner:: end goto inner")).contains("no visible label 'inner'");
    }

    @Test
    void handsErrorsOfLibrariesOn() throws ScriptException {
        LuaTable thrown = new LuaTable();
        sandbox.addLibrary("own", library -> library.define("fail", arguments -> {
            throw new LuaError(thrown);
        }));
        assertThat(catchThrowableOfType(ScriptException.class, () -> run("own.fail()")).value()).isSameAs(thrown);
        assertThat(run("return select(2, pcall(own.fail))")).isSameAs(thrown);
    }

    @Test
    void countsCompiledCodeByItsSize() {
        sandbox.limits().setMaxBytes(1 << 20);
        assertThat(error("return loadstring('return a' .. ('+a'):rep(25000))")).contains("too much memory");
    }
}
