package io.grapevine.crdt;

import io.grapevine.store.block.Key;

/**
 * Makes the compiler give {@link OrMap#key} a bridge method with this return type. Programs that were compiled against
 * build d1f46f1d link to the bridge, and earlier ones to the method itself.
 */
interface KeyFactory {

    Key key(byte[] utf8);
}
