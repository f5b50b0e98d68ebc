package io.grapevine.tools.trial;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Each answer belongs to its command and its client. */
final class OwnAnswers extends Judge {

    /** Names of clients, which are part of all that they write. */
    private static final Pattern CLIENT = Pattern.compile("\\bc\\d+(?=\\.)");

    OwnAnswers() {
        super("each answer belongs to its command and its client");
    }

    /** Returns whether the answer can be the one to this command. */
    boolean accepts(Command command, TestedNode node, String client, Reply reply) {
        checked();
        if (reply.isNotNow() || command.fits().test(reply)) {
            return true;
        }
        Matcher other = CLIENT.matcher(reply.toString());
        fault(client + " sent " + command + " to " + node + " and got " + reply
                + (other.find() && !other.group().equals(client) ? ", which belongs to client " + other.group() : "") + "; allowed: " + command.allowed());
        return false;
    }

    void onMalformed(Command command, TestedNode node, String client, MalformedAnswerException e) {
        fault(client + " sent " + command + " to " + node + " and got " + e.getMessage());
    }

    void onUnasked(TestedNode node, String client) {
        fault(client + " got an answer from " + node + " that it had not asked for");
    }
}
