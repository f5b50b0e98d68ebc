package io.grapevine.types;

import com.google.common.collect.Iterators;
import io.grapevine.types.jsonpath.JsonKind;
import io.grapevine.types.jsonpath.JsonTree;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Lets paths find values in a document. */
public final class DocumentTree implements JsonTree<DocumentNode> {

    public static final DocumentTree TREE = new DocumentTree();

    private DocumentTree() {}

    @Override
    public JsonKind kind(DocumentNode node) {
        return node.kind();
    }

    @Override
    public int size(DocumentNode node) {
        return node.size();
    }

    @Override
    public @Nullable DocumentNode field(DocumentNode object, String name) {
        return object.member(name.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Iterator<? extends Map.Entry<String, DocumentNode>> fields(DocumentNode object) {
        return Iterators.transform(object.children().iterator(), member -> Map.entry(new String(member.memberName(), StandardCharsets.UTF_8), member));
    }

    @Override
    public DocumentNode element(DocumentNode array, int index) {
        return Objects.requireNonNull(array.element(index));
    }

    @Override
    public int ownBytes(DocumentNode node) {
        return node.ownBytes();
    }

    @Override
    public String text(DocumentNode text) {
        return new String(text.text(), StandardCharsets.UTF_8);
    }

    @Override
    public BigDecimal number(DocumentNode number) {
        return JsonNumbers.decimal(number.text());
    }
}
