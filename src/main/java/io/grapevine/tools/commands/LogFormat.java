package io.grapevine.tools.commands;

import io.grapevine.base.TextEncoding;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The format of the log. */
enum LogFormat {
    /** Readable text. */
    TEXT,
    /** One JSON object per line, for log collectors. */
    JSON;

    static final String VARIABLE = "GRAPEVINE_LOG";
    static final String ALLOWED = TEXT.word() + ", " + JSON.word();

    /** Reads the format from the environment. Returns text if it is not set, and null if it is invalid. */
    static @Nullable LogFormat of(Map<String, String> environment) {
        String wanted = TextEncoding.trim(environment.getOrDefault(VARIABLE, ""));
        for (LogFormat form : values()) {
            if (wanted.equalsIgnoreCase(form.word())) {
                return form;
            }
        }
        return wanted.isEmpty() ? TEXT : null;
    }

    /** Lets {@link LogSetup}, or a file of the user, find the plain word, whatever spaces and letter case the variable has. Before the first log line. */
    static void prepare(Map<String, String> environment) {
        LogFormat form = of(environment);
        if (form != null && environment.containsKey(VARIABLE)) {
            System.setProperty(VARIABLE, form.word());
        }
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
