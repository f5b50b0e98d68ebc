package io.grapevine.app;

import io.grapevine.access.AccessControl;
import io.grapevine.access.AccessSettings;
import io.grapevine.base.Reason;
import io.grapevine.config.BlobsConfig;
import io.grapevine.config.DiskConfig;
import io.grapevine.config.HostPort;
import io.grapevine.config.LogConfig;
import io.grapevine.config.NodeConfig;
import io.grapevine.disk.NodeDirectory;
import io.grapevine.ops.history.WriteLog;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds what a valid config names and this machine does not have: files, directories, and addresses to listen on. It changes nothing, and a node with the same config
 * may be running.
 */
public final class StartCheck {

    private static final String DIRECTORY_ALLOWED = "a directory that this user can write to, or create";

    private final NodeConfig config;
    private final Map<String, String> foreignFiles;
    private final List<String> faults = new ArrayList<>();

    private StartCheck(NodeConfig config) {
        this.config = config;
        this.foreignFiles = ForeignFiles.faults(config);
    }

    private interface Look {
        void at(Path directory) throws IOException;
    }

    /** One line for each fault, which begins with the field. */
    public static List<String> faults(NodeConfig config) {
        StartCheck check = new StartCheck(config);
        check.checkAddresses();
        check.faults.addAll(HttpsFiles.faults(config));
        AccessSettings access = config.access();
        if (access != null) {
            check.faults.addAll(AccessControl.faults(access));
        }
        check.faults.addAll(SourceParts.faults(config));
        check.checkDirectories();
        return check.faults;
    }

    private void checkAddresses() {
        if (config.http().enabled()) {
            checkOwn("http.host", config.http().host());
        }
        if (config.redis().enabled()) {
            checkOwn("redis.host", config.redis().host());
        }
        checkOwn("gossip.host", config.gossip().host());
        HostPort advertise = config.gossip().advertise();
        if (advertise != null) {
            try {
                InetAddress.getByName(advertise.host());
            } catch (IOException e) {
                refuse("gossip.advertise", advertise.host(), e, "an address, or a name that resolves");
            }
        }
    }

    /** Takes any free port of the address for a moment, because only the system knows whether it would let the node have one. */
    private void checkOwn(String field, String host) {
        try {
            new DatagramSocket(new InetSocketAddress(InetAddress.getByName(host), 0)).close();
        } catch (IOException e) {
            refuse(field, host, e, "an address of this machine or a name that resolves to one, or 0.0.0.0 for all");
        }
    }

    private void checkDirectories() {
        DiskConfig disk = config.disk();
        if (disk != null) {
            check("disk.directory", disk.directory(), NodeDirectory::check);
        }
        BlobsConfig blobs = config.blobs();
        if (blobs != null) {
            check("blobs.directory", blobs.directory(), NodeDirectory::check);
        }
        LogConfig log = config.log();
        if (log != null) {
            check("log.directory", log.directory(), directory -> WriteLog.check(PartSettings.log(config, log)));
        }
    }

    private void check(String field, String directory, Look look) {
        String foreign = foreignFiles.get(field);
        if (foreign != null) {
            faults.add(foreign);
            return;
        }
        try {
            look.at(Path.of(directory));
        } catch (IOException | InvalidPathException e) {
            refuse(field, directory, e, DIRECTORY_ALLOWED);
        }
    }

    private void refuse(String field, String found, Exception why, String allowed) {
        faults.add(field + ": found " + found + " (" + Reason.of(why) + "); allowed: " + allowed);
    }
}
