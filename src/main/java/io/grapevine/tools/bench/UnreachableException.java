package io.grapevine.tools.bench;

import java.util.List;

/** No node could be reached. */
public final class UnreachableException extends Exception {

    private static final long serialVersionUID = 1;

    UnreachableException(List<String> reasons) {
        super("no node could be reached: " + String.join("; ", reasons));
    }
}
