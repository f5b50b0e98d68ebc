package io.grapevine.net.link;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Answers questions of one kind. */
public interface Responder {

    /**
     * Called on the event loop of the connection, in the order of the questions. Answers may come in another order.
     *
     * @throws IOException if no node asks this. The connection ends.
     */
    void onQuestion(PeerQuestion asked, ByteBuffer content) throws IOException;
}
