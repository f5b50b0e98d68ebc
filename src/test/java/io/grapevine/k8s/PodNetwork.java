package io.grapevine.k8s;

import io.grapevine.testkit.Links;
import io.grapevine.testkit.Namespaces;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/** Provides a network for each pod, and a name server in the first slot. */
final class PodNetwork implements AutoCloseable {

    private static final int NAME_SERVER = 0;

    private final Namespaces namespaces;
    private final NameServer names;
    private final List<Integer> free = new ArrayList<>();

    private PodNetwork(Namespaces namespaces, NameServer names, int pods) {
        this.namespaces = namespaces;
        this.names = names;
        for (int slot = 1; slot <= pods; slot++) {
            free.add(slot);
        }
    }

    static Optional<String> missing() {
        return Namespaces.missing().or(NameServer::missing);
    }

    /** @param pods the most pods at a time */
    static PodNetwork make(Path directory, int pods, Random random) {
        Namespaces namespaces = Namespaces.make(1 + pods, random);
        try {
            return new PodNetwork(namespaces, NameServer.start(directory, namespaces, NAME_SERVER), pods);
        } catch (RuntimeException e) {
            namespaces.close();
            throw e;
        }
    }

    /** Returns a free slot with another address than the previous pod had there. */
    int take() {
        return free.removeFirst();
    }

    /** Returns a free slot with an address that another pod had. */
    int take(String address) {
        int slot = take();
        namespaces.inherit(slot, address);
        return slot;
    }

    void giveBack(int slot) {
        // This releases the address for others.
        namespaces.move(slot);
        free.add(slot);
    }

    String address(int slot) {
        return namespaces.address(slot);
    }

    NameServer names() {
        return names;
    }

    /** Returns the prefix of a command that has to run in a slot. */
    List<String> enter(int slot) {
        return namespaces.enter(slot);
    }

    /** Returns the prefix of a command that has to run in a slot with the DNS settings of a pod. */
    List<String> enter(int slot, Path resolvConf) {
        List<String> prefix = new ArrayList<>(namespaces.enter(slot));
        prefix.addAll(List.of(
                "unshare", "--mount", "sh", "-c", "mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"", resolvConf.toString()));
        return prefix;
    }

    /** Returns the options of podman for the same. */
    List<String> podmanOptions(int slot, String namespace) {
        List<String> options = new ArrayList<>(List.of(
                "--network=ns:" + namespaces.file(slot), "--dns=" + names.address(), "--dns-option=" + NameServer.OPTIONS));
        NameServer.search(namespace).forEach(each -> options.add("--dns-search=" + each));
        return options;
    }

    /**
     * Cuts all network paths between a pod and others. The name server stays reachable.
     *
     * @param clients further slots that the pod is cut off from
     */
    void cut(Pod pod, List<Pod> others, int... clients) {
        Links links = new Links();
        IntStream.concat(others.stream().mapToInt(Pod::slot), IntStream.of(clients))
                .forEach(other -> links.add(List.of(
                        new Links.Fault(pod.slot(), other, Links.ALL), new Links.Fault(other, pod.slot(), Links.ALL))));
        namespaces.apply(links);
    }

    /** Drops all that a pod sends to others. It still receives their datagrams. */
    void mute(Pod pod, List<Pod> others) {
        Links links = new Links();
        links.add(others.stream().map(other -> new Links.Fault(pod.slot(), other.slot(), Links.ALL)).toList());
        namespaces.apply(links);
    }

    /** Disconnects a pod from its network, or connects it again. While it is disconnected, sending fails. */
    void plug(Pod pod, boolean in) {
        namespaces.link(pod.slot(), in);
    }

    void heal() {
        namespaces.apply(new Links());
    }

    @Override
    public void close() {
        names.close();
        namespaces.close();
    }
}
