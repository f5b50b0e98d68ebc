package io.grapevine.http.feed;

import io.grapevine.cache.Change;

/** A change as clients get it. It is encoded once for all clients of an event loop that want the same form. For one event loop. */
final class EncodedChange {

    private final String id;
    private final Change change;
    private final byte[][] forms = new byte[FeedForm.values().length][];

    EncodedChange(String id, Change change) {
        this.id = id;
        this.change = change;
    }

    Change change() {
        return change;
    }

    long number() {
        return change.number();
    }

    byte[] in(FeedForm form) {
        byte[] known = forms[form.ordinal()];
        if (known == null) {
            known = form.message(id, ChangeJson.of(id, change, form.hasValues()));
            forms[form.ordinal()] = known;
        }
        return known;
    }
}
