/** The replicated state machine of strong keys, the effects that change it, and how it is read and loaded in chunks. */
@NullMarked
package io.grapevine.strong.state;

import org.jspecify.annotations.NullMarked;
