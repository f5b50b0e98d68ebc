/** Tests of the release kit: the scripts, the workflows, the compose file and the notices. The Helm chart is tested with the manifests. */
@NullMarked
package io.grapevine.release;

import org.jspecify.annotations.NullMarked;
