package io.grapevine.net.replies;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each case is parsed from an array and from a stream. */
final class RespParserTest {

    private static final Map<String, String> REPLIES = Map.ofEntries(Map.entry("+OK\r\n", "+OK"), Map.entry("+\r\n", "+"), Map.entry("-ERR né\r\n", "-ERR né"),
            Map.entry("$-1\r\n", "_"), Map.entry("*-1\r\n", "_"), Map.entry("_\r\n", "_"), Map.entry("$0\r\n\r\n", "$"), Map.entry("$4\r\na\r\nb\r\n", "$a\r\nb"),
            Map.entry("*0\r\n", "*"), Map.entry("*2\r\n*1\r\n:1\r\n$1\r\nx\r\n", "*[*[:1], $x]"), Map.entry("%1\r\n+role\r\n#t\r\n", "%[+role, #t]"),
            Map.entry("~1\r\n,1.5\r\n", "~[,1.5]"), Map.entry(">1\r\n(12\r\n", ">[(12]"), Map.entry("|1\r\n+ttl\r\n:3\r\n$1\r\ny\r\n", "$y"),
            Map.entry("=7\r\ntxt:abc\r\n", "=txt:abc"), Map.entry("!3\r\nERR\r\n", "!ERR"), Map.entry("+" + "x".repeat(100) + "\r\n", "+" + "x".repeat(100)));

    private static List<RespParser> parsers(String input) {
        byte[] bytes = ("pad" + input + "pad").getBytes(UTF_8);
        return List.of(new RespParser(bytes, 3, bytes.length - 3), new RespParser(new ByteArrayInputStream(input.getBytes(UTF_8)), 100));
    }

    private static ServerReply read(RespParser parser) throws IOException {
        return ServerReply.read(parser, 10, bytes -> bytes + " bytes");
    }

    private static String show(ServerReply reply) {
        return reply.kind() + reply.text() + (reply.items().isEmpty() ? "" : reply.items().stream().map(RespParserTest::show).toList());
    }

    @Test
    void readsAndSkipsEachKindOfReply() throws IOException {
        for (Map.Entry<String, String> reply : REPLIES.entrySet()) {
            for (RespParser parser : parsers(reply.getKey() + reply.getKey() + "+end\r\n")) {
                assertThat(show(read(parser))).isEqualTo(reply.getValue());
                parser.skipNext();
                assertThat(show(read(parser))).as(reply.getKey()).isEqualTo("+end");
            }
        }
    }

    @Test
    void readsAllIntegers() throws IOException {
        for (long number : new long[] {0, 7, -1, 999_999_999_999_999_999L, Long.MAX_VALUE, Long.MIN_VALUE}) {
            for (RespParser parser : parsers(":" + number + "\r\n")) {
                assertThat(parser.next()).isEqualTo(':');
                assertThat(parser.number()).isEqualTo(number);
            }
        }
    }

    @Test
    void noPartOfAReplyPassesForAWholeOne() {
        for (String reply : REPLIES.keySet()) {
            for (int length = 0; length < reply.length(); length++) {
                for (RespParser parser : parsers(reply.substring(0, length))) {
                    assertThatThrownBy(() -> read(parser)).as("%d of %s", length, reply).isInstanceOf(EOFException.class);
                }
            }
        }
    }

    @Test
    void refusesWhatIsNoReply() {
        for (String input : List.of("HTTP/1.1 400", "+OK\n", "+\n", "$\r\n", "$x\r\n", "$-2\r\n", "%-1\r\n", "$9223372036854775807\r\n", "*99999999999999999999\r\n",
                "$1\r\nab\r\n", "*1\r\n".repeat(20) + ":1\r\n")) {
            for (RespParser parser : parsers(input)) {
                assertThatThrownBy(() -> read(parser)).as(input).isInstanceOf(MalformedReplyException.class);
            }
        }
        assertThatThrownBy(() -> parsers("+" + "x".repeat(101) + "\r\n").get(1).next()).hasMessage("a line has more than 100 bytes");
    }

    @Test
    void discardsAReplyThatIsTooLargeAndGoesOn() throws IOException {
        for (RespParser parser : parsers("*3\r\n$6\r\nabcdef\r\n$6\r\nabcdef\r\n:1\r\n+end\r\n")) {
            ServerReply large = read(parser);
            assertThat(large.isTooLarge() && large.isError()).isTrue();
            assertThat(large.text()).isEqualTo("12 bytes");
            assertThat(show(read(parser))).isEqualTo("+end");
        }
    }

    @Test
    void leavesTheNextReplyInTheStream() throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream("$1\r\na\r\n+next\r\n".getBytes(UTF_8));
        read(new RespParser(in, 100));
        assertThat(in.readAllBytes()).asString(UTF_8).isEqualTo("+next\r\n");
    }
}
