package io.grapevine.transfer;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RedisUrlTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            redis://cache                          | cache:6379                | false | ''  | ''       |
            rediss://[::1]:7000/3                  | [::1]:7000                | true  | ''  | ''       | 3
            redis://:p@ss/w:rd+%@cache/            | cache:6379                | false | ''  | p@ss/w:rd+% |
            redis://ada:a%40b@cache:1              | cache:1                   | false | ada | a@b      |
            valkey://secret@cache                  | cache:6379                | false | ''  | secret   |
            redis-sentinel://:s@a,b:5000/shop/2    | shop at a:26379,b:5000    | false | ''  | s        | 2
            """)
    void readsWhatPeoplePaste(String text, String shown, boolean isTls, String user, String password, String database) {
        RedisUrl url = requireNonNull(RedisUrl.parse(text + "\r\n"));
        assertThat(url).hasToString(shown);
        assertThat(url).extracting(RedisUrl::isTls, RedisUrl::user, RedisUrl::password).containsExactly(isTls, user, password);
        assertThat(url.database()).isEqualTo(database == null ? null : Integer.valueOf(database));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://cache", "redis://", "redis://cache:70000", "redis://a,b", "redis://cache/x", "redis-sentinel://a:26379", "redis://cache?db=1"})
    void refusesAllElse(String text) {
        assertThat(RedisUrl.parse(text)).isNull();
    }
}
