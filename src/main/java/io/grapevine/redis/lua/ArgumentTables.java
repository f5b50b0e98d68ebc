package io.grapevine.redis.lua;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Gives functions with {@code ...} the table {@code arg} with their arguments, which Lua 5.1 has and LuaJ lacks: it declares the table at the beginning
 * of each such function that uses it. As in Lua, {@code arg} is nil where the function uses {@code ...} as well.
 */
final class ArgumentTables {

    private static final String TABLE = " local arg={n=select('#',...),...};";
    private static final String NIL = " local arg;";

    /** Comments and strings first, so that nothing is found in them. */
    private static final Pattern TOKEN = Pattern.compile("--\\[(?<comment>=*)\\[.*?\\]\\k<comment>\\]|--[^\\n]*+|\\[(?<long>=*)\\[.*?\\]\\k<long>\\]"
            + "|\"[^\"\\\\]*+(?:\\\\.[^\"\\\\]*+)*+\"|'[^'\\\\]*+(?:\\\\.[^'\\\\]*+)*+'"
            + "|(?<dots>\\.\\.\\.)|\\.\\.|[.:]\\s*[A-Za-z_]\\w*+|(?<word>[A-Za-z_]\\w*+)|(?<close>\\))|\\d[\\w.]*+", Pattern.DOTALL);
    private static final Set<String> OPENING = Set.of("function", "do", "if");

    /** A block that ends with {@code end}. */
    private static final class Block {
        final boolean isFunction;
        /** Where its statements begin; -1 while its parameters are read. */
        int bodyFrom = -1;
        boolean hasDots;
        boolean usesDots;
        boolean usesTable;

        Block(boolean isFunction) {
            this.isFunction = isFunction;
        }
    }

    private ArgumentTables() {}

    static byte[] declare(byte[] source) {
        String text = new String(source, StandardCharsets.ISO_8859_1);
        if (!text.contains("arg") || !text.contains("...")) {
            return source;
        }
        Map<Integer, String> insertions = find(text);
        if (insertions.isEmpty()) {
            return source;
        }
        StringBuilder changed = new StringBuilder();
        int from = 0;
        for (Map.Entry<Integer, String> insertion : insertions.entrySet()) {
            changed.append(text, from, insertion.getKey()).append(insertion.getValue());
            from = insertion.getKey();
        }
        return changed.append(text, from, text.length()).toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    private static Map<Integer, String> find(String text) {
        Map<Integer, String> insertions = new TreeMap<>();
        Deque<Block> blocks = new ArrayDeque<>();
        Matcher token = TOKEN.matcher(text);
        while (token.find()) {
            String word = token.group("word");
            Block function = function(blocks, false);
            boolean inParameters = function != null && function.bodyFrom < 0;
            if (token.group("dots") != null && function != null) {
                function.hasDots |= inParameters;
                function.usesDots |= !inParameters;
            } else if (token.group("close") != null && function != null && inParameters) {
                function.bodyFrom = token.end();
            } else if (word != null && OPENING.contains(word)) {
                blocks.push(new Block(word.equals("function")));
            } else if (word != null && word.equals("end") && !blocks.isEmpty()) {
                Block ended = blocks.pop();
                if (ended.hasDots && ended.usesTable) {
                    insertions.put(ended.bodyFrom, ended.usesDots ? NIL : TABLE);
                }
            } else if (word != null && word.equals("arg") && !inParameters) {
                Block owner = function(blocks, true);
                if (owner != null) {
                    owner.usesTable = true;
                }
            }
        }
        return insertions;
    }

    /** The innermost function; null outside of all. */
    private static @Nullable Block function(Deque<Block> blocks, boolean withDots) {
        for (Block block : blocks) {
            if (block.isFunction && (block.hasDots || !withDots)) {
                return block;
            }
        }
        return null;
    }
}
