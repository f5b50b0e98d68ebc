package io.grapevine.http.redis;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamReadException;
import io.grapevine.http.redis.RedisRequest.Form;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.JsonStrings;
import io.grapevine.http.syntax.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Reads Redis commands from JSON: {@code ["SET","key","value"]}, or an array of such arrays. An argument that is no text is {@code {"base64":"…"}}.
 */
final class CommandsJson {

    /** As many as one command may have on the Redis port. A short argument takes several times as much in that protocol as in JSON. */
    private static final int MAX_ARGUMENTS = 1 << 20;
    private static final String ALLOWED = "a text, a number, true, false, or {\"base64\":\"…\"} for bytes that are no text";

    private final RedisRequest request;
    private final JsonParser parser;
    private final byte[] body;
    private int argumentCount;

    private CommandsJson(RedisRequest request, JsonParser parser, byte[] body) {
        this.body = body;
        this.request = request;
        this.parser = parser;
    }

    /** Adds the commands of a body to a request. */
    static void read(byte[] sent, RedisRequest request) throws BadRequestException {
        byte[] body = JsonText.withoutByteOrderMark(sent);
        try (JsonParser parser = JsonText.envelopeParser(body)) {
            new CommandsJson(request, parser, body).read();
        } catch (StreamReadException e) {
            throw new BadRequestException("body", "the body is broken JSON at byte " + e.getLocation().getByteOffset() + ": " + JsonText.reason(e));
        } catch (IOException e) {
            throw new BadRequestException("body", "the body is broken JSON: " + JsonText.reason(e));
        }
    }

    private void read() throws IOException, BadRequestException {
        boolean isSingle = request.form() == Form.SINGLE;
        if (parser.nextToken() != JsonToken.START_ARRAY) {
            throw new BadRequestException("body", "the body is no JSON array; allowed: "
                    + (isSingle ? "a command, such as [\"GET\",\"key\"]" : "an array of commands, such as [[\"GET\",\"key\"],[\"INCR\",\"visits\"]]"));
        }
        if (isSingle) {
            readCommand();
        } else {
            while (parser.nextToken() == JsonToken.START_ARRAY) {
                readCommand();
            }
            if (parser.currentToken() != JsonToken.END_ARRAY) {
                throw new BadRequestException("body", "command " + (request.size() + 1) + " is no array; allowed: an array with its name and its arguments");
            }
            if (request.size() == 0) {
                throw new BadRequestException("body", "the body has no commands; allowed: 1 to " + RedisRequest.MAX_COMMANDS);
            }
        }
        if (parser.nextToken() != null) {
            throw new BadRequestException("body", "something follows the commands");
        }
    }

    private void readCommand() throws IOException, BadRequestException {
        int index = 0;
        for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
            byte[] argument = argument(token);
            if (argument == null) {
                throw new BadRequestException("body", "command " + (request.size() + 1) + " has something else at position " + index + "; allowed: " + ALLOWED);
            }
            if (++argumentCount > MAX_ARGUMENTS) {
                throw new BadRequestException("body", "found more than " + MAX_ARGUMENTS + " arguments; allowed: " + MAX_ARGUMENTS + " in one request");
            }
            request.add(argument);
            index++;
        }
        request.endCommand();
    }

    /** Returns null if this is no argument. */
    private byte @Nullable [] argument(JsonToken token) throws IOException {
        return switch (token) {
            case VALUE_STRING -> JsonStrings.utf8(parser, body);
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT, VALUE_TRUE, VALUE_FALSE -> parser.getText().getBytes(StandardCharsets.US_ASCII);
            case START_OBJECT -> {
                boolean isNamed = parser.nextToken() == JsonToken.FIELD_NAME && parser.currentName().equals("base64");
                byte[] bytes = isNamed && parser.nextToken() == JsonToken.VALUE_STRING ? parser.getBinaryValue() : null;
                yield bytes != null && parser.nextToken() == JsonToken.END_OBJECT ? bytes : null;
            }
            default -> null;
        };
    }
}
