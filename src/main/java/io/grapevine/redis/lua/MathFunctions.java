package io.grapevine.redis.lua;

import org.luaj.vm2.LuaTable;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.Varargs;
import org.luaj.vm2.lib.jse.JseMathLib;

/** The library {@code math}: that of LuaJ, with the names of Lua 5.1. */
final class MathFunctions {

    void addTo(LuaTable library) {
        LuaTable scratch = new LuaTable();
        LuaTable modules = new LuaTable();
        modules.set("loaded", new LuaTable());
        scratch.set("package", modules);
        LuaTable math = new JseMathLib().call(LuaValue.valueOf("math"), scratch).checktable();
        for (Varargs entry = math.next(LuaValue.NIL); !entry.arg1().isnil(); entry = math.next(entry.arg1())) {
            library.set(entry.arg1(), entry.arg(2));
        }
        library.set("log10", new LibraryFunction("log10", arguments -> LuaValue.valueOf(Math.log10(arguments.number(1)))));
        library.set("mod", library.get("fmod"));
    }
}
