package io.grapevine.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/** A port that passes on what comes to a server, and its answers. They can be held back, as a network does that is cut without a word. */
public final class Relay implements AutoCloseable {

    private final ServerSocket listening;
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private volatile IntSupplier target;
    private boolean isStalled;

    public Relay(int target) throws IOException {
        this(0, target);
    }

    public Relay(int port, int target) throws IOException {
        this.target = () -> target;
        this.listening = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        start(this::accept);
    }

    public int port() {
        return listening.getLocalPort();
    }

    /** Ends the open connections, and passes each later one on to the port that is picked for it. */
    public void balance(IntSupplier pick) throws IOException {
        target = pick;
        for (Socket client : clients) {
            client.close();
        }
    }

    public synchronized void setStalled(boolean is) {
        isStalled = is;
        notifyAll();
    }

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private static void start(Task task) {
        Thread thread = new Thread(() -> {
            try {
                task.run();
            } catch (IOException | InterruptedException e) {
                // One end has closed the connection.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() throws IOException {
        while (true) {
            Socket client = listening.accept();
            clients.removeIf(Socket::isClosed);
            clients.add(client);
            Socket server = new Socket(InetAddress.getLoopbackAddress(), target.getAsInt());
            start(() -> copy(client, server, false));
            start(() -> copy(server, client, true));
        }
    }

    private void copy(Socket from, Socket to, boolean isHeldBack) throws IOException, InterruptedException {
        try (from; to) {
            to.setTcpNoDelay(true);
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] buffer = new byte[65_536];
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                if (isHeldBack) {
                    awaitFlow();
                }
                out.write(buffer, 0, length);
            }
        }
    }

    private synchronized void awaitFlow() throws InterruptedException {
        while (isStalled) {
            wait();
        }
    }

    @Override
    public void close() throws IOException {
        setStalled(false);
        listening.close();
    }
}
