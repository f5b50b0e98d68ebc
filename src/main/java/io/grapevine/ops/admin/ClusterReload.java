package io.grapevine.ops.admin;

import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.MemberRequests.Replies;
import io.grapevine.protocol.MemberRecord;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** Makes this node or all members read their config files again. */
final class ClusterReload {

    private static final String RELOAD = "reload";

    private final NodeDriver driver;
    private final MemberCalls calls;

    ClusterReload(NodeDriver driver, MemberCalls calls, LocalNode local) {
        this.driver = driver;
        this.calls = calls;
        calls.handle(RELOAD, request -> local.reload(request.getBoolean("dryRun")).toJson());
    }

    Future<ReloadResult> reloadSelf(boolean isDryRun) {
        return calls.callSelf(RELOAD, arguments(isDryRun)).map(replies -> result(replies, List.of(), isDryRun));
    }

    /** A member that is down does not stop the others: a leaked token has to be removable then, too. */
    Future<ReloadResult> reloadAll(boolean isDryRun) {
        return callAll(true).compose(checked -> isDryRun || !checked.errors().isEmpty() ? Future.succeededFuture(checked) : callAll(false));
    }

    private Future<ReloadResult> callAll(boolean isDryRun) {
        List<String> dead = driver.call((node, now) -> node.members().dead().stream().map(MemberRecord::name).toList());
        return calls.callAll(RELOAD, arguments(isDryRun)).map(replies -> result(replies, dead, isDryRun));
    }

    private static JsonObject arguments(boolean isDryRun) {
        return new JsonObject().put("dryRun", isDryRun);
    }

    private static ReloadResult result(Replies<MemberCalls.Reply> replies, List<String> dead, boolean isDryRun) {
        List<NodeReload> nodes = replies.replies().values().stream().map(reply -> NodeReload.fromJson(reply.body())).toList();
        if (nodes.stream().allMatch(node -> node.file().isEmpty())) {
            throw new RefusedOperationException(RefusedOperationException.Category.CONFLICT,
                    "there is no config file to reload: only a node that was started with 'grapevine run FILE' has one");
        }
        boolean isApplied = !isDryRun && nodes.stream().anyMatch(node -> !node.file().isEmpty() && node.errors().isEmpty());
        return new ReloadResult(isApplied, nodes, Stream.concat(replies.unreached().stream(), dead.stream()).sorted().toList());
    }
}
