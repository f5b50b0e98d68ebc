/** Reed-Solomon coding: a value is cut into pieces, and some of them may be lost. */
@NullMarked
package io.grapevine.blobs.erasure;

import org.jspecify.annotations.NullMarked;
