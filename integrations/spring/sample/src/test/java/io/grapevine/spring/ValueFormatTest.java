package io.grapevine.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;
import io.grapevine.cache.Codec;
import java.io.IOException;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.GregorianCalendar;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** What is read from a cache is what was cached. */
final class ValueFormatTest {

    private static final TrustedClasses TRUSTED = new TrustedClasses(List.of("io.grapevine"));
    private static final ClassLoader CLASSES = ValueFormatTest.class.getClassLoader();
    private static final ZonedDateTime IN_BERLIN = ZonedDateTime.parse("2026-07-02T00:30+02:00[Europe/Berlin]");

    /** Not abstract, so that a value of this type need not name its class. */
    static class Payment {

        public int amount = 5;

        @Override
        public boolean equals(Object other) {
            return other != null && other.getClass() == getClass() && ((Payment) other).text().equals(text());
        }

        @Override
        public int hashCode() {
            return text().hashCode();
        }

        String text() {
            return "" + amount;
        }

        @Override
        public final String toString() {
            return getClass().getSimpleName() + " " + text();
        }
    }

    static final class CardPayment extends Payment {

        public String number = "4711";

        @Override
        String text() {
            return amount + " " + number;
        }
    }

    /** Others write it in a way of their own. */
    static class Money {

        final String text;

        Money(String text) {
            this.text = text;
        }

        @JsonValue
        String text() {
            return text;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Money money && money.text.equals(text);
        }

        @Override
        public int hashCode() {
            return text.hashCode();
        }
    }

    record Order(Payment first, Optional<Payment> second, List<Payment> all, Map<String, Payment[]> byName, Money sum) {}

    static final class Shipment {

        @JsonUnwrapped
        public Payment payment = new Payment();
    }

    /** Of Jackson 2, and of Jackson 3 where the program has it. */
    static List<ValueFormat> formats() throws ReflectiveOperationException {
        List<ValueFormat> formats = new ArrayList<>();
        formats.add(new Jackson2Format(null, TRUSTED, CLASSES));
        if (ClassUtils.isPresent("tools.jackson.databind.json.JsonMapper", CLASSES)) {
            Object mapper = Class.forName("tools.jackson.databind.json.JsonMapper").getConstructor().newInstance();
            formats.add((ValueFormat) Class.forName("io.grapevine.spring.Jackson3Format").getDeclaredConstructors()[0].newInstance(mapper, TRUSTED, CLASSES));
        }
        return formats;
    }

    private static Type type(Class<?> raw, Class<?>... generics) {
        return ResolvableType.forClassWithGenerics(raw, generics).getType();
    }

    private static void assertKept(ValueFormat format, Object value, Type type) throws Exception {
        byte[] json = format.write(value, type);
        assertEquals(value, format.read(json, type), () -> new String(json, UTF_8));
        assertNull(((JsonFormat) format).findLoss(value, json, type));
    }

    @ParameterizedTest
    @MethodSource("formats")
    void subclassesAreKept(ValueFormat format) throws Exception {
        for (Payment each : List.of(new Payment(), new CardPayment())) {
            assertKept(format, each, Payment.class);
            assertKept(format, List.of(each), type(List.class, Payment.class));
            assertKept(format, Set.of(each), type(Set.class, Payment.class));
            assertKept(format, Map.of("a", each), type(Map.class, String.class, Payment.class));
            assertKept(format, Optional.of(each), type(Optional.class, Payment.class));
            assertKept(format, each, Object.class);
            Order order = new Order(each, Optional.of(each), List.of(each), Map.of("a", new Payment[] {each}), new Money("5 EUR"));
            Order read = (Order) format.read(format.write(order, Order.class), Order.class);
            assertEquals(List.of(each, Optional.of(each), List.of(each), each, order.sum),
                    List.of(read.first, read.second, read.all, read.byName.get("a")[0], read.sum));
        }
        assertEquals("{\"amount\":5}", new String(format.write(new Payment(), Payment.class), UTF_8));
        assertEquals("{\"amount\":5}", new String(format.write(new Payment() {}, Payment.class), UTF_8));
        assertEquals("{\"amount\":5}", new String(format.write(new Shipment(), Shipment.class), UTF_8));
    }

    @ParameterizedTest
    @MethodSource("formats")
    void datesKeepTheirZoneAndAllDigits(ValueFormat format) throws Exception {
        Instant instant = Instant.parse("2026-07-02T00:30:00.123456789Z");
        List<Object> values = List.of(IN_BERLIN, ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Berlin]"), ZonedDateTime.parse("2026-07-02T00:30Z[UTC]"),
                ZonedDateTime.parse("2026-07-02T00:30Z"), IN_BERLIN.toOffsetDateTime(), OffsetDateTime.parse("2026-07-02T00:30Z"), OffsetTime.parse("00:30+02:00"), instant,
                LocalDateTime.ofInstant(instant, ZoneOffset.UTC), LocalTime.ofInstant(instant, ZoneOffset.UTC), LocalDate.EPOCH, Duration.ofNanos(-5), Period.of(1, 2, 3), Year.of(26),
                YearMonth.of(2026, 7), MonthDay.of(7, 2), ZoneOffset.ofHours(2), DayOfWeek.MONDAY, new Date(1_500), Timestamp.from(instant), new Timestamp(1_500),
                GregorianCalendar.from(IN_BERLIN), BitSet.valueOf(new long[] {5}), new BitSet(), new BigDecimal("1.10"));
        for (Object value : values) {
            assertKept(format, value, value.getClass());
            assertKept(format, List.of(value), type(List.class, value.getClass()));
            assertKept(format, value, Object.class);
        }
        assertKept(format, GregorianCalendar.from(IN_BERLIN), Calendar.class);
        assertKept(format, Map.of(IN_BERLIN, 1), type(Map.class, ZonedDateTime.class, Integer.class));
    }

    @Test
    void soDoThoseOfCodecs() throws Exception {
        for (Codec<ZonedDateTime> codec : List.of(Codec.json(ZonedDateTime.class), Codec.json(JsonMapper.builder().findAndAddModules().build(), ZonedDateTime.class))) {
            assertEquals(IN_BERLIN, codec.decode(codec.encode(IN_BERLIN)));
        }
    }

    @ParameterizedTest
    @MethodSource("formats")
    void setsKeepTheirOrder(ValueFormat format) throws Exception {
        Collection<String> names = new LinkedHashSet<>(List.of("zoe", "bob", "ada", "eve"));
        Type type = type(Set.class, String.class);
        assertEquals(List.copyOf(names), List.copyOf((Set<?>) format.read(format.write(names, type), type)));
    }

    /** Each constant with methods of its own has a class of its own. */
    enum Right {
        READ {
            @Override
            String text() {
                return "r";
            }
        },
        WRITE {
            @Override
            String text() {
                return "w";
            }
        };

        abstract String text();
    }

    record Role(Right first, EnumSet<Right> all, EnumMap<Right, Right> byRight, Object any) {}

    @ParameterizedTest
    @MethodSource("formats")
    void constantsWithMethodsAreKept(ValueFormat format) throws Exception {
        EnumSet<Right> all = EnumSet.allOf(Right.class);
        EnumMap<Right, Right> byRight = new EnumMap<>(Map.of(Right.READ, Right.WRITE));
        assertKept(format, all, type(EnumSet.class, Right.class));
        assertKept(format, all, type(Set.class, Right.class));
        assertKept(format, EnumSet.noneOf(Right.class), type(Set.class, Right.class));
        assertKept(format, byRight, type(EnumMap.class, Right.class, Right.class));
        assertKept(format, byRight, type(Map.class, Right.class, Right.class));
        assertKept(format, Right.READ, Right.class);
        assertKept(format, new Role(Right.READ, all, byRight, all), Role.class);
        for (Object value : List.of(Right.READ, all, byRight, List.of(Right.READ), Map.of(Right.READ, 1))) {
            assertKept(format, value, Object.class);
        }
    }

    /** During an upgrade, programs of both releases use the same entries. */
    @ParameterizedTest
    @MethodSource("formats")
    void earlierReleasesWriteAndReadThem(ValueFormat format) throws Exception {
        for (String text : List.of("\"2026-07-01T22:30:00Z\"", "1782945000.000000000", "\"2026-07-02T00:30:00+02:00\"")) {
            assertEquals(IN_BERLIN.toInstant(), ((ZonedDateTime) format.read(text.getBytes(UTF_8), ZonedDateTime.class)).toInstant());
        }
        assertEquals(new Timestamp(1_500), format.read("1500".getBytes(UTF_8), Timestamp.class));
        ObjectMapper earlier = JsonMapper.builder().findAndAddModules().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
        assertEquals(IN_BERLIN.toInstant(), earlier.readValue(format.write(IN_BERLIN, ZonedDateTime.class), ZonedDateTime.class).toInstant());
        assertEquals(new Timestamp(1_500), earlier.readValue(format.write(Timestamp.from(Instant.ofEpochSecond(1, 500_000_001)), Timestamp.class), Timestamp.class));
        assertEquals(new Payment(), earlier.readValue(format.write(new CardPayment(), Payment.class), Payment.class));
    }

    /** Most serializers of programs cannot name a class. */
    @Test
    void aProgramsOwnSerializersAreUsed() throws Exception {
        SimpleModule own = new SimpleModule();
        own.addSerializer(Payment.class, new StdSerializer<>(Payment.class) {
            private static final long serialVersionUID = 1;

            @Override
            public void serialize(Payment value, JsonGenerator json, SerializerProvider context) throws IOException {
                json.writeString("pays " + value.amount);
            }
        });
        own.addDeserializer(Payment.class, new StdDeserializer<>(Payment.class) {
            private static final long serialVersionUID = 1;

            @Override
            public Payment deserialize(JsonParser json, DeserializationContext context) throws IOException {
                Payment read = new Payment();
                read.amount = Integer.parseInt(json.getText().substring(5));
                return read;
            }
        });
        ValueFormat format = new Jackson2Format(JsonMapper.builder().addModule(own).build(), TRUSTED, CLASSES);
        assertEquals("[\"pays 5\"]", new String(format.write(List.of(new Payment()), type(List.class, Payment.class)), UTF_8));
        assertKept(format, List.of(new Payment()), type(List.class, Payment.class));
    }

    @ParameterizedTest
    @MethodSource("formats")
    void onlyTrustedSubclassesAreRead(ValueFormat format) {
        String json = "{\"@class\":\"org.junit.platform.engine.TestTag\",\"amount\":5}";
        assertThrows(Exception.class, () -> format.read(json.getBytes(UTF_8), Payment.class));
    }
}
