package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

final class InvalidAuthorityTest {

    @Test
    void anHttp2AuthorityWithTooManyIpv6GroupsEndsOnlyItsConnection() throws IOException {
        try (ServedNode node = ServedNode.start();
                RawClient client = node.raw()) {
            client.send("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").send(HexFormat.of().parseHex("000000040000000000"));
            get(client, 1, "[::1]:80");
            assertThat(client.readUntil("\"}")).contains("\"status\":404");

            get(client, 3, "[::1:1:1:1:1:1:1:1:1:1]:80");

            assertThatIOException().isThrownBy(() -> client.readUntil("status")).withMessageStartingWith("closed");
            assertThat(node.put("/v1/entries/a", "").status()).isEqualTo(201);
        }
    }

    /** Sends HEADERS with :method GET, :scheme http, a :path of 13 bytes and the :authority. */
    private static void get(RawClient client, int stream, String authority) throws IOException {
        client.send(HexFormat.of().parseHex("%06x0105%08x8286040d".formatted(19 + authority.length(), stream)))
                .send("/v1/entries/a\1" + (char) authority.length() + authority);
    }

    @Test
    void anOriginWithTooManyIpv6GroupsIsRefused() {
        try (ServedNode node = ServedNode.start()) {
            ServedNode.Answer answer = node.put("/v1/entries/a", "", "Origin", "http://[::1:1:1:1:1:1:1:1:1:1]:80");
            assertThat(answer.status()).isEqualTo(403);
        }
    }
}
