package io.grapevine.cache.traffic;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The bytes of queries and reports between nodes. Fields follow each other in the order of their records, and lists, texts and keys begin with their length. Bytes behind
 * the last field are ignored, so that later releases can add some. {@link KeyRate#clientRequests} is such a field: a report ends with one for each key.
 */
public final class TrafficCodec {

    private TrafficCodec() {}

    private interface Writer<T> {
        void write(DataOutputStream out, T item) throws IOException;
    }

    private interface Reader<T> {
        T read(DataInputStream in) throws IOException;
    }

    public static ByteBuffer encode(TrafficQuery query) {
        return encode(query, (out, same) -> {
            out.writeByte(query.topic().ordinal());
            writeKey(out, query.prefix());
        });
    }

    public static TrafficQuery decodeQuery(ByteBuffer bytes) throws IOException {
        DataInputStream in = open(bytes);
        int topic = in.readUnsignedByte();
        if (topic >= TrafficQuery.Topic.values().length) {
            throw new IOException("the topic of a traffic query is " + topic + "; allowed: below " + TrafficQuery.Topic.values().length);
        }
        return new TrafficQuery(TrafficQuery.Topic.values()[topic], readKey(in));
    }

    public static ByteBuffer encode(TrafficReport report) {
        return encode(report, (out, same) -> {
            writeList(out, report.keys(), TrafficCodec::writeKeyRate);
            writeList(out, report.clients(), TrafficCodec::writeClient);
            writeList(out, report.commands(), TrafficCodec::writeCommand);
            writeList(out, report.slowCommands(), TrafficCodec::writeSlowCommand);
            writeRates(out, report.keys().stream().mapToDouble(KeyRate::clientRequests).toArray());
        });
    }

    /** @param node the name of the node that has sent the report */
    public static TrafficReport decodeReport(String node, ByteBuffer bytes) throws IOException {
        DataInputStream in = open(bytes);
        List<KeyRate> keys = readList(in, TrafficCodec::readKeyRate);
        List<ClientRate> clients = readList(in, same -> readClient(node, in));
        List<CommandRate> commands = readList(in, TrafficCodec::readCommand);
        List<SlowCommand> slowCommands = readList(in, same -> readSlowCommand(node, in));
        if (in.available() > 0) {
            for (int i = 0; i < keys.size(); i++) {
                keys.set(i, keys.get(i).withClient(keys.get(i).client(), readRate(in)));
            }
        }
        return new TrafficReport(node, keys, clients, commands, slowCommands);
    }

    // ---- rows

    private static void writeKeyRate(DataOutputStream out, KeyRate rate) throws IOException {
        writeKey(out, rate.key());
        writeRates(out, rate.reads(), rate.misses(), rate.writes(), rate.evictions());
        writeText(out, rate.client() == null ? "" : rate.client());
    }

    private static KeyRate readKeyRate(DataInputStream in) throws IOException {
        KeyName key = readKey(in);
        double reads = readRate(in);
        double misses = readRate(in);
        double writes = readRate(in);
        double evictions = readRate(in);
        String client = readText(in);
        return new KeyRate(key, reads, misses, writes, evictions, client.isEmpty() ? null : client);
    }

    private static void writeClient(DataOutputStream out, ClientRate client) throws IOException {
        writeText(out, client.tokenName());
        writeText(out, client.clientName());
        writeText(out, client.address());
        out.writeLong(client.reads());
        out.writeLong(client.writes());
        writeRates(out, client.readsPerSecond(), client.writesPerSecond(), client.othersPerSecond());
    }

    private static ClientRate readClient(String node, DataInputStream in) throws IOException {
        return new ClientRate(node, readText(in), readText(in), readText(in), in.readLong(), in.readLong(), readRate(in), readRate(in), readRate(in));
    }

    private static void writeCommand(DataOutputStream out, CommandRate command) throws IOException {
        writeText(out, command.name());
        writeRates(out, command.calls(), command.errors());
        for (int bucket = 0; bucket < LatencyHistogram.BUCKETS; bucket++) {
            out.writeLong(command.latency().count(bucket));
        }
        out.writeLong(command.latency().totalNanos());
    }

    private static CommandRate readCommand(DataInputStream in) throws IOException {
        String name = readText(in);
        double calls = readRate(in);
        double errors = readRate(in);
        long[] counts = new long[LatencyHistogram.BUCKETS];
        for (int bucket = 0; bucket < counts.length; bucket++) {
            counts[bucket] = in.readLong();
        }
        return new CommandRate(name, calls, errors, new LatencyHistogram(counts, in.readLong()));
    }

    private static void writeSlowCommand(DataOutputStream out, SlowCommand command) throws IOException {
        out.writeLong(command.id());
        out.writeLong(command.unixMillis());
        out.writeLong(command.micros());
        writeList(out, command.arguments(), TrafficCodec::writeText);
        writeText(out, command.address());
        writeText(out, command.clientName());
    }

    private static SlowCommand readSlowCommand(String node, DataInputStream in) throws IOException {
        return new SlowCommand(node, in.readLong(), in.readLong(), in.readLong(), readList(in, TrafficCodec::readText), readText(in), readText(in));
    }

    // ---- fields

    private static <T> ByteBuffer encode(T item, Writer<T> writer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            writer.write(new DataOutputStream(bytes), item);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    private static DataInputStream open(ByteBuffer content) {
        byte[] bytes = new byte[content.remaining()];
        content.duplicate().get(bytes);
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }

    private static <T> void writeList(DataOutputStream out, List<T> items, Writer<T> writer) throws IOException {
        out.writeInt(items.size());
        for (T item : items) {
            writer.write(out, item);
        }
    }

    private static <T> List<T> readList(DataInputStream in, Reader<T> reader) throws IOException {
        List<T> items = new ArrayList<>();
        for (int left = readLength(in); left > 0; left--) {
            items.add(reader.read(in));
        }
        return items;
    }

    private static void writeRates(DataOutputStream out, double... rates) throws IOException {
        for (double rate : rates) {
            out.writeFloat((float) rate);
        }
    }

    private static double readRate(DataInputStream in) throws IOException {
        float rate = in.readFloat();
        if (!Float.isFinite(rate) || rate < 0) {
            throw new IOException("a rate is " + rate + "; allowed: 0 or more");
        }
        return rate;
    }

    private static void writeKey(DataOutputStream out, KeyName key) throws IOException {
        out.writeInt(key.database());
        writeBytes(out, key.bytes());
    }

    private static KeyName readKey(DataInputStream in) throws IOException {
        return new KeyName(in.readInt(), in.readNBytes(readLength(in)));
    }

    private static void writeText(DataOutputStream out, String text) throws IOException {
        writeBytes(out, text.getBytes(StandardCharsets.UTF_8));
    }

    private static String readText(DataInputStream in) throws IOException {
        return new String(in.readNBytes(readLength(in)), StandardCharsets.UTF_8);
    }

    private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static int readLength(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > in.available()) {
            throw new IOException("a length is " + length + "; allowed: 0 to " + in.available());
        }
        return length;
    }
}
