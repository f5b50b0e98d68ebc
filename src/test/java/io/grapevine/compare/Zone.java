package io.grapevine.compare;

import com.sun.jna.LastErrorException;
import com.sun.jna.Library;
import com.sun.jna.Native;
import io.grapevine.testkit.Namespaces;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * A network namespace with servers and their clients.
 *
 * @param address the address at which the other zones reach it
 */
record Zone(Namespaces namespaces, int slot, String address) {

    private static final int READ_ONLY = 0;
    private static final int CLONE_NEWNET = 0x4000_0000;
    private static final LibC C = Native.load("c", LibC.class);

    /** The system calls for namespaces. */
    interface LibC extends Library {
        int open(String path, int flags) throws LastErrorException;

        int setns(int file, int type) throws LastErrorException;

        int close(int file);
    }

    /** The address at which this process reaches the zone, without delay and also during a partition. */
    String controlAddress() {
        return namespaces.address(slot);
    }

    /** Runs a task on a new thread in the zone. Its sockets, and the threads that it starts, are in the zone too. */
    <T> Future<T> submit(Callable<T> task) {
        FutureTask<T> result = new FutureTask<>(() -> {
            int file = C.open(namespaces.file(slot), READ_ONLY);
            try {
                C.setns(file, CLONE_NEWNET);
            } finally {
                C.close(file);
            }
            return task.call();
        });
        new Thread(result, "zone-" + slot).start();
        return result;
    }
}
