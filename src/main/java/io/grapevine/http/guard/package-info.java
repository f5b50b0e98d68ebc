/** Which requests may run: rights, limits, client certificates, web pages of other sites, and undeclared input. */
@NullMarked
package io.grapevine.http.guard;

import org.jspecify.annotations.NullMarked;
