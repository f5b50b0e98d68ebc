package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class InvalidAuthorityTest {

    @Test
    void anOriginWithTooManyIpv6GroupsIsRefused() {
        try (ServedNode node = ServedNode.start()) {
            ServedNode.Answer answer = node.put("/v1/entries/a", "", "Origin", "http://[::1:1:1:1:1:1:1:1:1:1]:80");
            assertThat(answer.status()).isEqualTo(403);
        }
    }
}
