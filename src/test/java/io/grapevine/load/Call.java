package io.grapevine.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.primitives.Bytes;
import java.util.List;
import java.util.function.Supplier;

/**
 * A request of {@link RouteLoad}. Texts have one character for each byte.
 *
 * @param line the method and the target, or {@link #RESP} if the body is a command for the Redis port
 * @param needs the writes that precede it, because a full node evicts what it reads
 * @param statuses what a client may get that is alone. A reply of the Redis port counts as 200, and an error as 400
 * @param crowd how many clients send it at once; 0 to derive that from its size
 */
public record Call(
        String name, String line, String type, Supplier<String> body, List<Call> needs, String statuses, int crowd) {

    static final String RESP = "RESP";

    public static Call of(String name, String line, Supplier<String> body) {
        return new Call(name, line, "application/json", body, List.of(), "20.", 0);
    }

    public static Call of(String name, String line) {
        return of(name, line, () -> "");
    }

    Call typed(String contentType) {
        return new Call(name, line, contentType, body, needs, statuses, crowd);
    }

    Call after(Call... writes) {
        return new Call(name, line, type, body, List.of(writes), statuses, crowd);
    }

    Call gets(String pattern) {
        return new Call(name, line, type, body, needs, pattern, crowd);
    }

    Call by(int clients) {
        return new Call(name, line, type, body, needs, statuses, clients);
    }

    /** The same call with a body that is built only once. */
    Call cached() {
        return withBody(body.get());
    }

    Call withBody(String text) {
        return new Call(name, line, type, () -> text, needs, statuses, crowd);
    }

    boolean isResp() {
        return line.equals(RESP);
    }

    /** @param token empty if there is none */
    byte[] encode(String token) {
        byte[] content = body.get().getBytes(ISO_8859_1);
        String head = line + " HTTP/1.1\r\nHost: localhost\r\n"
                + (token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n") + "Content-Type: " + type
                + "\r\nContent-Length: " + content.length + "\r\n\r\n";
        return isResp() ? content : Bytes.concat(head.getBytes(ISO_8859_1), content);
    }

    @Override
    public String toString() {
        return line.substring(0, Math.min(line.length(), 50)) + " (" + name + ")";
    }
}
