package io.grapevine.ops.admin;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.MemberRequests;
import io.grapevine.node.Node;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds nodes of this cluster that only TCP reaches. Membership runs over UDP, so such a node looks like a dead member,
 * or like a silent seed if UDP has never worked. An accepted connection would prove nothing, because the kernel also
 * accepts one for a paused process. The node has to reply.
 */
final class UdpCheck {

    private static final String IDENTIFY = "identify";

    private final NodeDriver driver;
    private final MemberCalls calls;

    UdpCheck(NodeDriver driver, MemberCalls calls) {
        this.driver = driver;
        this.calls = calls;
        calls.handle(
                IDENTIFY,
                request -> new JsonObject()
                        .put("name", driver.name())
                        .put("connected", driver.call((node, now) -> node.connected())));
    }

    /** Returns their names. To be called on an event loop. */
    Future<List<String>> findBlockedNodes() {
        return calls.call(IDENTIFY, new JsonObject(), driver.call(UdpCheck::silentAddresses))
                .map(replies -> {
                    List<String> living = driver.call((node, now) -> node.members().living().stream()
                            .map(MemberRecord::name)
                            .toList());
                    return replies.replies().values().stream()
                            .map(MemberCalls.Reply::body)
                            .filter(body -> body.getBoolean("connected"))
                            .map(body -> body.getString("name"))
                            .filter(name -> !name.equals(driver.name()) && !living.contains(name))
                            .distinct()
                            .sorted()
                            .toList();
                });
    }

    /** The records are placeholders with an address, because only the reply tells which node runs there. */
    private static List<MemberRecord> silentAddresses(Node node, Now now) {
        if (!node.connected()) {
            return List.of();
        }
        Set<Address> addresses = new LinkedHashSet<>();
        node.members().dead().forEach(member -> addresses.add(member.gossip()));
        addresses.addAll(node.membership().missingSeeds(now));
        addresses.addAll(node.membership().silentLocalSeeds(now));
        MemberRecord self = node.membership().self();
        List<MemberRecord> records = new ArrayList<>();
        for (Address address :
                addresses.stream().limit(MemberRequests.MAX_CONCURRENT).toList()) {
            String name = "silent-address-" + records.size();
            records.add(new MemberRecord(
                    name, self.origin(), 0, address, self.http(), 1, false, MemberState.DEAD, null, null));
        }
        return records;
    }
}
