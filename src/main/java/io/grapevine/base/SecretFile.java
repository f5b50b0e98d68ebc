package io.grapevine.base;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The text of a file with one secret on each line. A {@code #} begins a comment at the start of a line, or after a space. A secret
 * may begin with {@code #} too, so if all lines do, those without spaces are the secrets.
 */
public final class SecretFile {

    private static final Pattern TRAILING_COMMENT = Pattern.compile("\\h#.*", Pattern.DOTALL);
    private static final Pattern SECRET_WITH_HASH = Pattern.compile("#++\\p{Graph}+");

    private final List<String> secrets = new ArrayList<>();
    private int commentCount;

    public SecretFile(String text) {
        List<String> lines = text.lines().map(TextEncoding::trim).filter(line -> !line.isEmpty()).toList();
        boolean hasPlainSecret = lines.stream().anyMatch(line -> !line.startsWith("#"));
        for (String line : lines) {
            if (!line.startsWith("#")) {
                String secret = TextEncoding.trim(TRAILING_COMMENT.matcher(line).replaceFirst(""));
                secrets.add(secret);
                commentCount += secret.equals(line) ? 0 : 1;
            } else if (lines.size() == 1 || !hasPlainSecret && SECRET_WITH_HASH.matcher(line).matches()) {
                secrets.add(line);
            } else {
                commentCount++;
            }
        }
    }

    /** In the order of the file. The caller checks their characters. */
    public List<String> secrets() {
        return List.copyOf(secrets);
    }

    public int commentCount() {
        return commentCount;
    }
}
