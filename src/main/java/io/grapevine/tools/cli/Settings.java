package io.grapevine.tools.cli;

import io.grapevine.base.Reason;
import io.grapevine.base.TextEncoding;
import io.grapevine.config.Suggestion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a user sets once for all commands: in environment variables such as {@code GRAPEVINE_URL}, or in a file with lines such as
 * {@code url = http://10.0.0.7:8001}. A variable goes before the file.
 */
final class Settings {

    static final String FILE_VARIABLE = "GRAPEVINE_SETTINGS";

    private static final List<String> NAMES = List.of("cacert", "cert", "key", "timeout", "token-file", "url");

    private final Map<String, String> environment;
    private final Map<String, String> fields = new TreeMap<>();
    private @Nullable Path file;

    /** One setting, and where it was found, for errors. */
    record Setting(String source, String value) {}

    Settings(Map<String, String> environment) {
        this.environment = environment;
        String named = environment.getOrDefault(FILE_VARIABLE, "");
        if (!named.isEmpty()) {
            read(Path.of(named));
        } else {
            String home = environment.getOrDefault("XDG_CONFIG_HOME", "");
            Path usual = Path.of(home.isEmpty() ? home() + "/.config" : home, "grapevine", "settings");
            if (!home().isEmpty() && Files.exists(usual)) {
                read(usual);
            }
        }
    }

    private String home() {
        return environment.getOrDefault("HOME", environment.getOrDefault("USERPROFILE", ""));
    }

    private void read(Path path) {
        file = path;
        int number = 0;
        try {
            for (String line : TextEncoding.decode(Files.readAllBytes(path)).split("\n")) {
                number++;
                String text = TextEncoding.trim(line);
                if (!text.isEmpty() && text.charAt(0) != '#') {
                    put(path + ", line " + number, text);
                }
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitStatus.USAGE, "cannot read the settings in " + path + ": " + Reason.of(e));
        }
    }

    private void put(String where, String text) {
        int equals = text.indexOf('=');
        String name = TextEncoding.trim(equals < 0 ? text : text.substring(0, equals));
        if (equals < 0 || !NAMES.contains(name)) {
            throw new CommandFailure(ExitStatus.USAGE, where + ": found " + text + "; allowed: NAME = VALUE, and the names " + String.join(", ", NAMES)
                    + "; nearest known: " + Suggestion.of(name, NAMES));
        }
        fields.put(name, TextEncoding.trim(text.substring(equals + 1)));
    }

    /** @param option what the command line says; null if it says nothing */
    @Nullable Setting find(String name, @Nullable String option) {
        if (option != null) {
            return new Setting("--" + name, option);
        }
        String variable = "GRAPEVINE_" + name.replace('-', '_').toUpperCase(Locale.ROOT);
        String value = TextEncoding.trim(environment.getOrDefault(variable, ""));
        if (!value.isEmpty()) {
            return new Setting(variable, value);
        }
        String field = fields.get(name);
        return field == null ? null : new Setting(file + ": " + name, field);
    }

    /** The path of a setting. A file of settings may name others beside it, or in the home directory. */
    Path path(Setting setting) {
        if (setting.value().startsWith("~/")) {
            return Path.of(home(), setting.value().substring(2));
        }
        Path path = Path.of(setting.value());
        Path here = file;
        return here != null && setting.source().startsWith(here + ":") ? here.resolveSibling(path) : path;
    }
}
