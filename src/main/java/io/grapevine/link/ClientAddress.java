package io.grapevine.link;

import io.grapevine.base.Origin;

/** Where Redis clients find another node. */
public record ClientAddress(Origin node, String host, int port) {}
