package io.grapevine.http.blobs;

import io.grapevine.blobs.BlobLimits;
import io.grapevine.blobs.BlobService;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.exchange.HttpPart;
import io.grapevine.http.exchange.Route;
import io.grapevine.http.exchange.Routes;
import io.vertx.core.http.HttpMethod;

/** Attaches blobs to the HTTP port. */
public record BlobRoutes(BlobService blobs) implements HttpPart {

    @Override
    public void register(HttpLoop loop, Routes routes) {
        BlobApi api = new BlobApi(loop, blobs);
        routes.findKeysBy(Route.BLOB, key -> key.length <= BlobLimits.MAX_KEY_BYTES && blobs.find(key) != null);
        routes.on(Route.BLOB, HttpMethod.GET, api::get);
        routes.on(Route.BLOB, HttpMethod.PUT, api::put);
        routes.on(Route.BLOB, HttpMethod.DELETE, api::delete);
        routes.on(Route.BLOB_AVAILABILITY, api::onAvailability);
        routes.on(Route.BLOBS, api::onList);
        routes.on(Route.CONTRIBUTIONS, api::onContributions);
    }
}
