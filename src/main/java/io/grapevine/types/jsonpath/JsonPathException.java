package io.grapevine.types.jsonpath;

/** Reports a path that cannot be read, or a search that would take too much. The message is for whoever has sent the path. */
public final class JsonPathException extends Exception {

    private static final long serialVersionUID = 1;

    JsonPathException(String message) {
        super(message);
    }

    /** @param index the index of the first character that cannot be read */
    JsonPathException(String message, int index) {
        super(message + ", at character " + (index + 1) + " of the path");
    }
}
