package io.grapevine.tools.transfer;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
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
            redis://cache:1?password=a@b&db=4      | cache:1                   | false | ''  | a@b      | 4
            redis://:a?b=c@cache?username=ada      | cache:6379                | false | ada | a?b=c    |
            rediss+sentinel://a/1?master_name=shop | shop at a:26379           | true  | ''  | ''       | 1
            redis+sentinel://:s@a/shop             | shop at a:26379           | false | ''  | s        |
            """)
    void readsWhatPeoplePaste(String text, String shown, boolean isTls, String user, String password, String database) {
        RedisUrl url = requireNonNull(RedisUrl.parse(text + "\r\n"));
        assertThat(url).hasToString(shown);
        assertThat(url).extracting(RedisUrl::isTls, RedisUrl::user, RedisUrl::password).containsExactly(isTls, user, password);
        assertThat(url.database()).isEqualTo(database == null ? null : Integer.valueOf(database));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://cache", "redis://", "redis://cache:70000", "redis://a,b", "redis://cache/x", "redis-sentinel://a:26379", "redis://cache/0?db=1",
            "redis://cache?database=1", "redis://cache?masterName=shop"})
    void refusesAllElse(String text) {
        assertThat(RedisUrl.parse(text)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis://cache?password=secret&x=1", "redis://cache?password=a@secret", "redis://:secret", "redis://ada:secret?@cache/x",
            "cache:6379,password=secret", "ada:secret@cache", "unix:///run/redis.sock?pass=secret", "--too=redis://:secret@cache"})
    void showsNoPassword(String text) {
        assertThat(RedisUrl.shown(text)).doesNotContain("secret");
    }

    @Test
    void tellsAddressesFromFiles() {
        assertThat(List.of("cache:6379", "10.0.0.1", "localhost", "[::1]:6379/0", ":6379", "a:1,b:2/shop", ":pass@cache", "redis:/cache", "redis//cache"))
                .allMatch(RedisUrl::looksLikeAnAddress);
        assertThat(List.of("dump.rdb", "redis", "redis/dump.rdb", "./cache:6379", "dump-10:30.rdb", "dump-10:30:00", "C:\\dump.rdb", "shop@monday.rdb"))
                .noneMatch(RedisUrl::looksLikeAnAddress);
    }
}
