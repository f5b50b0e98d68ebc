package io.grapevine.source;

import io.grapevine.base.ContentHash;
import io.grapevine.base.Origin;
import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.Kind;
import io.grapevine.net.link.PeerLink;
import io.grapevine.net.link.PeerLinks;
import io.grapevine.net.link.UnreachableMembers;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.source.LoaderChoice.Candidate;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The members of the cluster that have sources. {@link LoaderChoice} says which of them are loaders. */
final class LivePeers implements Peers {

    private final NodeDriver driver;
    private final PeerLinks links;
    private final long source;
    private final UnreachableMembers avoided = new UnreachableMembers();
    private Map<Origin, MemberRecord> members = Map.of();
    private LoaderChoice<Origin> loaders = new LoaderChoice<>(0, List.of());
    private @Nullable Origin self;

    /** @param source equal on nodes that have the same source */
    LivePeers(NodeDriver driver, PeerLinks links, long source) {
        this.driver = driver;
        this.links = links;
        this.source = source;
    }

    /** Looks who is there. Called often. */
    void look() {
        Map<Origin, MemberRecord> living = new LinkedHashMap<>();
        List<Candidate<Origin>> candidates = new ArrayList<>();
        self = driver.call((node, now) -> {
            Origin own = node.members().self().origin();
            for (MemberRecord member : node.members().living()) {
                boolean isServing = !member.can(MemberTraits.OUT_OF_SERVICE);
                if (member.origin().equals(own)) {
                    if (isServing && node.readiness(now).ready()) {
                        candidates.add(new Candidate<>(own, hash(member)));
                    }
                } else if (member.can(MemberTraits.SOURCES)) {
                    living.put(member.origin(), member);
                    if (isServing && member.ready() && member.state() == MemberState.ALIVE
                            && !avoided.contains(member.origin())) {
                        candidates.add(new Candidate<>(member.origin(), hash(member)));
                    }
                }
            }
            return own;
        });
        members = living;
        loaders = new LoaderChoice<>(source, candidates);
    }

    private static long hash(MemberRecord member) {
        return ContentHash.of(member.name().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public @Nullable Origin loader(SourceKey key) {
        Origin first = loaders.of(key);
        return first == null || first.equals(self) || avoided.contains(first) ? null : first;
    }

    @Override
    public List<Origin> loaders() {
        return loaders.all().stream().filter(one -> !one.equals(self)).toList();
    }

    @Override
    public void ask(Origin node, byte kind, ByteBuffer content, PeerLink.Receiver receiver) {
        MemberRecord member = members.get(node);
        if (member == null) {
            receiver.onLost(false);
        } else {
            links.to(member).ask(kind, content, receiver);
        }
    }

    /** An answer of {@link Kind#ELSEWHERE} is a reason, too. */
    @Override
    public void avoid(Origin node) {
        avoided.add(node);
        look();
    }
}
