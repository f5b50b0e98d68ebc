package io.grapevine.app;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Lists the JVM options in an environment variable, and in the files that it names. */
final class JvmOptions {

    private static final String OPTIONS_FILE = "-XX:VMOptionsFile=";
    private static final String FLAGS_FILE = "-XX:Flags=";

    private JvmOptions() {}

    static List<String> ofVariable(String value) {
        // Each kind of file may name one of the next kind.
        return expand(expand(expand(split(value, false), "@", ""), OPTIONS_FILE, ""), FLAGS_FILE, "-XX:");
    }

    static List<String> ofFile(Path file) throws IOException {
        return split(new String(Files.readAllBytes(file), Charset.defaultCharset()), true);
    }

    /** @param implied what the options in such a file leave out at their start */
    private static List<String> expand(List<String> options, String marker, String implied) {
        List<String> all = new ArrayList<>();
        for (String option : options) {
            if (!option.startsWith(marker)) {
                all.add(option);
                continue;
            }
            try {
                for (String inner : ofFile(Path.of(option.substring(marker.length())))) {
                    all.add(implied.concat(inner));
                }
            } catch (IOException | InvalidPathException e) {
                // The JVM that gets this option reports the file.
            }
        }
        return all;
    }

    private static List<String> split(String text, boolean hasComments) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        // The character that ends the open quotation or comment.
        char closer = 0;
        for (char c : text.concat("\n").toCharArray()) {
            if (c == '\n' || closer == 0 && Character.isWhitespace(c)) {
                if (!word.isEmpty()) {
                    words.add(word.toString());
                }
                word.setLength(0);
                closer = 0;
            } else if (closer == 0 && (c == '"' || c == '\'' || c == '#' && hasComments)) {
                closer = c == '#' ? '\n' : c;
            } else if (c == closer) {
                closer = 0;
            } else if (closer != '\n') {
                word.append(c);
            }
        }
        return words;
    }
}
