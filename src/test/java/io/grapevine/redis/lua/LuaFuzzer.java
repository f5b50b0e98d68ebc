package io.grapevine.redis.lua;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

/** A fuzzing target: any text compiles and runs, or ends with an error of the script. The next script still works. */
public final class LuaFuzzer {

    private static final LuaSandbox SANDBOX = new LuaSandbox(LuaSandbox.SCRIPT_NAME);

    private LuaFuzzer() {}

    public static void fuzzerTestOneInput(byte[] input) throws ScriptException {
        SANDBOX.limits().setMaxMillis(20);
        SANDBOX.limits().setMaxBytes(4 << 20);
        try {
            run(input);
        } catch (ScriptException refused) {
            assertThat(refused.line()).isNotNegative();
        }
        assertThat(run("return cjson.encode({#KEYS / 8})".getBytes(UTF_8))).hasToString("[0.125]");
    }

    private static LuaValue run(byte[] source) throws ScriptException {
        List<byte[]> words = List.of("word".getBytes(UTF_8));
        return SANDBOX.run(LuaSandbox.compile(source, LuaSandbox.SCRIPT_NAME), words, words, result -> {});
    }

    public static List<byte[]> seeds() {
        return """
                local a,b=1,0x1f;a=a+b*-(2^3)%4;return a..'x'..b,not a or b and #KEYS<=1.5e3
                local t={1,2,{},[3]=4,a={b=5};'\\65\\n'} t.a.b,t[1]=t[2] return t --[==[ note ]==]
                local function f(n,...) if n<1 then return ... elseif n then return (f(n-1,n,...)) end end f(3)
                for i=1,3,1 do local x=i repeat local g=function()return x end until g() while x do break end end
                local t=setmetatable({},{__index=function(t,k)return k end,__call=select}) return t.a,pcall(t,1)
                return ('k=v, a=b'):gsub('((%w+)=([^,]-))%f[%W]','%2%1',2),([[f(a)]]):find('%b()()',1)
                for a in ('ab'):rep(3):gfind('a*.?') do a:sub(1,2):byte(1,2) end return string.char(65)
                return string.format('%5.2f %-3d %q %.3s %x %c %g',1,2,'a','b',3,4,5),tonumber('11',2),tonumber('1.1e1')
                return cjson.encode(cjson.decode('{"a":[1,-2.5e3,null,[{}],"\\\\u00e9"]}')),cjson.encode({[2]=1})
                return cmsgpack.unpack('\\146\\220\\0\\1\\1\\161a'),cmsgpack.unpack_limit(cmsgpack.pack({1},2),1,0)
                return struct.unpack('>!4i2Bc0sd',struct.pack('>!4i2Bc1sd',1,1,'a','b',2),1),struct.size('c3')
                local t={3,1,2} table.insert(t,2,5) table.sort(t) table.remove(t,1) return table.concat(t,',',1,2)
                table.foreach({1,a=2},type) table.foreachi({1},type) return select(2,unpack({1,2},1,2)),next({1},1)
                local t={'1','return '} return load(function()return table.remove(t)end)(),loadstring(('f();'):rep(2))
                return a+a.b..a{}
                return math.random(1,5),math.ldexp(1,2),bit.tohex(bit.rol(1,2),4),xpcall(error,type),error('x',2)
                """.lines().map(line -> line.getBytes(UTF_8)).toList();
    }
}
