/** The messages that nodes exchange about strong keys, their encoding, and the {@code Mailbox} that carries them. */
@NullMarked
package io.grapevine.strong.wire;

import org.jspecify.annotations.NullMarked;
