package io.grapevine.tools.commands;

import io.grapevine.app.StartException;
import io.grapevine.config.Suggestion;
import io.grapevine.tools.cli.CommandContext;
import io.grapevine.tools.cli.NodeCommands;
import io.grapevine.tools.cli.Synonyms;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads what the user of a demo wants: nodes killed and started, the commands for every day, and Redis commands. */
final class DemoPrompt {

    private static final String PROMPT = "> ";
    private static final List<String> OWN = List.of("kill", "start", "help", "quit", "exit");
    /** They take the terminal for themselves, or go on without an end. */
    private static final List<String> ELSEWHERE = List.of("watch", "top", "lock");

    private final DemoCluster cluster;
    private final CommandContext context;
    private final PrintWriter out;

    DemoPrompt(DemoCluster cluster, CommandContext context, PrintWriter out) {
        this.cluster = cluster;
        this.context = context;
        this.out = out;
    }

    void greet() {
        out.println("Three nodes run in this process. Each has all entries. Keys that begin with jobs: or lock: are strong.");
        out.println();
        for (int number = 1; number <= DemoCluster.SIZE; number++) {
            out.println("  node-" + number + "  " + cluster.url(number) + "  Redis clients: 127.0.0.1:" + cluster.redisPort(number)
                    + "  sentinel: 127.0.0.1:" + cluster.sentinelPort(number));
        }
        out.println();
        out.println("Open " + console() + " in a browser to see them, and each write on its way.");
        out.println();
        help();
    }

    /** The address of the page that shows the nodes. */
    String console() {
        return cluster.url(1) + "/console";
    }

    private void help() {
        out.println("""
                Try here:
                  put greeting hello    writes to the first node
                  @3 get greeting       asks node-3
                  kill 3                ends node-3 as a crash would
                  put greeting bye
                  start 3               node-3 gets what it has missed
                  @3 get greeting
                  SET lock:a ada NX     any Redis command; this one takes a lock
                  @3 SET lock:a bob NX  no node grants it twice
                  cluster               who is there
                  doctor                looks for problems
                  quit                  ends all""");
        String url = cluster.url(1);
        String option = url.equals("http://127.0.0.1:8001") ? "" : " --url " + url;
        out.println("In another terminal: grapevine top" + option + ", or grapevine watch" + option);
        out.flush();
    }

    /** Runs lines until the user quits, or there are no more. Returns how many there were. */
    int run(BufferedReader lines) throws IOException, InterruptedException {
        for (int count = 0; ; count++) {
            out.print(PROMPT);
            out.flush();
            String line = lines.readLine();
            if (line == null) {
                out.println();
                out.flush();
                return count;
            }
            List<String> words = words(line);
            if (words.equals(List.of("quit")) || words.equals(List.of("exit"))) {
                return count + 1;
            } else if (!words.isEmpty()) {
                run(words);
                out.flush();
            }
        }
    }

    private void run(List<String> words) throws InterruptedException {
        String first = words.get(0);
        if (first.equals("help")) {
            help();
        } else if (first.equals("kill") || first.equals("start")) {
            change(words);
        } else if (first.startsWith("@") && words.size() > 1) {
            int number = number(first.substring(1));
            if (number > 0) {
                call(cluster.url(number), words.subList(1, words.size()));
            }
        } else {
            int number = 1;
            while (number < DemoCluster.SIZE && !cluster.isRunning(number)) {
                number++;
            }
            call(cluster.url(number), words);
        }
    }

    private void change(List<String> words) throws InterruptedException {
        int number = number(words.size() == 2 ? words.get(1) : "");
        if (number == 0) {
            return;
        }
        boolean kill = words.get(0).equals("kill");
        if (cluster.isRunning(number) != kill) {
            out.println("node-" + number + (kill ? " does not run" : " runs already"));
        } else if (kill) {
            cluster.kill(number);
            out.println("killed node-" + number + "; the others notice it after some seconds");
        } else {
            try {
                cluster.start(number);
                cluster.awaitReady();
                out.println("started node-" + number);
            } catch (StartException e) {
                out.println(e.getMessage());
            }
        }
    }

    /** Returns 0 after a message if this is no node. */
    private int number(String text) {
        String digit = text.startsWith("node-") ? text.substring("node-".length()) : text;
        if (digit.length() == 1 && digit.charAt(0) >= '1' && digit.charAt(0) < '1' + DemoCluster.SIZE) {
            return digit.charAt(0) - '0';
        }
        out.println("which node? 1, 2 or 3, as in: kill 3");
        return 0;
    }

    /** Runs a command of the command line. A word that names none is tried as a Redis command, unless the line has options. */
    private void call(String url, List<String> typed) {
        boolean mayBeRedis = !NodeCommands.has(typed.get(0)) && typed.stream().noneMatch(word -> word.startsWith("--"));
        if (mayBeRedis && callRedis(url, typed)) {
            return;
        }
        List<String> words = List.of(Synonyms.translate(typed.toArray(String[]::new)));
        String command = words.get(0);
        if (ELSEWHERE.contains(command)) {
            out.println("in another terminal: grapevine " + String.join(" ", words) + " --url " + url);
        } else if (!NodeCommands.has(command)) {
            List<String> known = new ArrayList<>(OWN);
            known.addAll(NodeCommands.names());
            out.println("unknown command; nearest known: " + Suggestion.of(command, known));
        } else {
            execute(url, words, context.err());
        }
    }

    /** Returns false, and prints nothing, if the node knows no such command. */
    private boolean callRedis(String url, List<String> command) {
        StringWriter errors = new StringWriter();
        execute(url, Stream.concat(Stream.of("redis", "--"), command.stream()).toList(), new PrintWriter(errors));
        if (errors.toString().contains("ERR unknown command")) {
            return false;
        }
        context.err().print(errors);
        context.err().flush();
        return true;
    }

    private void execute(String url, List<String> words, PrintWriter err) {
        Map<String, String> environment = new HashMap<>(context.environment());
        environment.put("GRAPEVINE_URL", url);
        out.flush();
        NodeCommands.execute(new CommandContext(environment, InputStream.nullInputStream(), context.out(), true, err), words.toArray(String[]::new));
    }

    /** Splits a line at spaces. Quotes keep words together. */
    static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean isWord = false;
        char quote = 0;
        for (int i = 0; i < line.length(); i++) {
            char c = line.charAt(i);
            if (quote != 0 && c != quote) {
                word.append(c);
            } else if (c == quote) {
                quote = 0;
            } else if (c == '\'' || c == '"') {
                quote = c;
                isWord = true;
            } else if (Character.isWhitespace(c)) {
                if (isWord) {
                    words.add(word.toString());
                    word.setLength(0);
                }
                isWord = false;
            } else {
                word.append(c);
                isWord = true;
            }
        }
        if (isWord) {
            words.add(word.toString());
        }
        return words;
    }
}
