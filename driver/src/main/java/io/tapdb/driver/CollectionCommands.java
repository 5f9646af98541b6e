// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.driver.internal.bson.CommandWriter;
import io.tapdb.driver.internal.bson.DocumentReader;
import io.tapdb.driver.internal.bson.Encoding;
import io.tapdb.driver.internal.bson.FieldList;
import io.tapdb.driver.internal.bson.InsertEncoder;
import io.tapdb.driver.internal.command.Batch;
import io.tapdb.driver.internal.command.BulkPlan;
import io.tapdb.driver.internal.command.BulkRun;
import io.tapdb.driver.internal.command.Change;
import io.tapdb.driver.internal.command.IndexSpecs;
import io.tapdb.driver.internal.command.Operation;
import io.tapdb.driver.internal.command.Replies;
import io.tapdb.driver.internal.command.Statements;
import io.tapdb.driver.internal.command.WriteKind;
import io.tapdb.driver.internal.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.Document;
import org.bson.codecs.Codec;
import org.bson.conversions.Bson;

/**
 * The commands on one collection, shared by its blocking and its asynchronous API.
 *
 * @param scope what all commands on the database share
 * @param name the collection name
 * @param codec codec of the documents
 * @param inserts encoder for new documents
 * @param reader decoder for results
 */
record CollectionCommands<T>(
    Scope scope, String name, Codec<T> codec, InsertEncoder<T> inserts, DocumentReader<T> reader) {
  /** Initial buffer for a command with small documents; it grows if needed. */
  static final String DEFAULT_SEARCH_INDEX = "default";

  private static final int SMALL = 512;

  /** Size in bytes of an insert command without its document. */
  private static final int AROUND_DOCUMENT = 256;

  static <T> CollectionCommands<T> of(Scope scope, String name, Codec<T> codec) {
    return new CollectionCommands<>(
        scope,
        Scope.checkName("collection", name),
        Objects.requireNonNull(codec, "codec"),
        new InsertEncoder<>(codec),
        DocumentReader.of(codec));
  }

  CollectionCommands<T> with(Concerns concerns) {
    return new CollectionCommands<>(scope.with(concerns), name, codec, inserts, reader);
  }

  <R> CollectionCommands<R> with(Codec<R> other) {
    return of(scope, name, other);
  }

  private boolean isAcknowledged() {
    return scope.isAcknowledged();
  }

  Operation<TapWriteResult> insertOne(T document, TapOptions options) {
    Objects.requireNonNull(document, "document");
    CommandWriter command =
        CommandWriter.on(
            WriteKind.INSERT.command(), name, inserts.expectedBytes(document) + AROUND_DOCUMENT);
    command.fields(OptionRules.INSERT_ONE.ofCommand(options));
    int array = command.startArray(WriteKind.INSERT.array());
    command.elementHeader(0);
    BsonValue id = inserts.write(command.buffer(), document);
    command.end(array);
    return scope.changing(command, Replies.write(WriteKind.INSERT, isAcknowledged(), id));
  }

  BulkRun bulk(Statements statements, OptionRules rules, TapOptions options, boolean patient) {
    BsonValue ordered = options.known().get("ordered");
    return BulkRun.start(
        scope.dispatcher(),
        new BulkPlan(
            scope.database(),
            name,
            statements,
            ordered == null || ordered.asBoolean().getValue(),
            rules.ofCommand(options, "ordered").and(scope.ofWrites()),
            new BulkPlan.Callers(patient, isAcknowledged()),
            scope.session()));
  }

  Operation<TapWriteResult> update(
      OptionRules rules, Bson filter, Change change, TapOptions options) {
    CommandWriter command = CommandWriter.on(WriteKind.UPDATE.command(), name, SMALL);
    command.fields(rules.ofCommand(options));
    int array = command.startArray(WriteKind.UPDATE.array());
    command.elementHeader(0);
    int statement = command.open();
    StatementWriter.update(command, rules, filter, change, options);
    command.end(statement);
    command.end(array);
    Function<Reply, TapWriteResult> reader =
        Replies.write(WriteKind.UPDATE, isAcknowledged(), null);
    return rules.multi() ? scope.writing(command, reader) : scope.changing(command, reader);
  }

  Operation<TapWriteResult> replaceOne(Bson filter, T replacement, TapOptions options) {
    return update(OptionRules.REPLACE_ONE, filter, Change.replacement(replacement, codec), options);
  }

  /** A delete of the first match, or of all matches with limit 0. */
  Operation<TapWriteResult> delete(Bson filter, int limit, TapOptions options) {
    OptionRules rules = OptionRules.DELETE;
    CommandWriter command = CommandWriter.on(WriteKind.DELETE.command(), name, SMALL);
    command.fields(rules.ofCommand(options));
    int array = command.startArray(WriteKind.DELETE.array());
    command.elementHeader(0);
    int statement = command.open();
    StatementWriter.delete(command, rules, filter, limit, options);
    command.end(statement);
    command.end(array);
    Function<Reply, TapWriteResult> reader =
        Replies.write(WriteKind.DELETE, isAcknowledged(), null);
    return limit == 1 ? scope.changing(command, reader) : scope.writing(command, reader);
  }

  /** A findAndModify; without a change it removes the document. */
  Operation<T> findAndModify(OptionRules rules, Bson filter, Change change, TapOptions options) {
    CommandWriter command = CommandWriter.on("findAndModify", name, SMALL);
    command.document("query", Objects.requireNonNull(filter, "filter"));
    if (change == null) {
      command.bool("remove", true);
    } else {
      change.write(command, "update");
    }
    command.fields(rules.ofCommand(options));
    return scope.changing(command, Replies.document("value", reader));
  }

  /** An exact count. It is an aggregation, because the count command is inexact in some cases. */
  Operation<Long> countDocuments(Bson filter, TapOptions options) {
    List<Bson> stages = new ArrayList<>();
    stages.add(new Document("$match", Objects.requireNonNull(filter, "filter")));
    for (String stage : List.of("skip", "limit")) {
      BsonValue count = options.known().get(stage);
      if (count != null) {
        stages.add(new BsonDocument("$" + stage, count));
      }
    }
    BsonDocument sum = new BsonDocument("$sum", new BsonInt32(1));
    stages.add(
        new BsonDocument("$group", new BsonDocument("_id", BsonNull.VALUE).append("n", sum)));
    FieldList fields = OptionRules.COUNT_DOCUMENTS.ofCommand(options, "skip", "limit");
    CommandWriter command = CommandWriter.on("aggregate", name, SMALL).fields(fields);
    command.documents("pipeline", stages).document("cursor", new BsonDocument());
    return scope.reading(
        command,
        reply -> {
          Batch batch = Batch.of(reply);
          return batch.hasNext() ? batch.next(DocumentReader.RAW).getNumber("n").longValue() : 0L;
        });
  }

  Operation<Long> estimatedDocumentCount(TapOptions options) {
    FieldList fields = OptionRules.ESTIMATED_DOCUMENT_COUNT.ofCommand(options);
    return scope.reading(
        CommandWriter.on("count", name, SMALL).fields(fields), Replies.number("n"));
  }

  <V> Operation<List<V>> distinct(String field, Bson filter, Class<V> type, TapOptions options) {
    CommandWriter command = CommandWriter.on("distinct", name, SMALL);
    command.string("key", field).document("query", Objects.requireNonNull(filter, "filter"));
    command.fields(OptionRules.DISTINCT.ofCommand(options));
    return scope.reading(command, Replies.values("values", type));
  }

  Operation<String> createIndex(Bson keys, Bson options) {
    return createIndexes(IndexSpecs.of(keys, options)).then(List::getFirst);
  }

  Operation<List<String>> createIndexes(IndexSpecs indexes) {
    CommandWriter command = CommandWriter.on("createIndexes", name, SMALL);
    command.documents("indexes", indexes.specs());
    return scope.writing(
        command,
        reply -> {
          Replies.done(reply);
          return indexes.names();
        });
  }

  Operation<Void> dropIndex(String index) {
    CommandWriter command = CommandWriter.on("dropIndexes", name, SMALL).string("index", index);
    return scope.writing(command, Replies::done);
  }

  Operation<Void> dropIndex(Bson keys) {
    CommandWriter command = CommandWriter.on("dropIndexes", name, SMALL).document("index", keys);
    return scope.writing(command, Replies::done);
  }

  Operation<String> createSearchIndex(String index, Bson definition) {
    Document model = new Document("name", Objects.requireNonNull(index, "index"));
    return createSearchIndexes(List.of(model.append("definition", definition.toBsonDocument())))
        .then(List::getFirst);
  }

  Operation<List<String>> createSearchIndexes(List<? extends Bson> models) {
    CommandWriter command = CommandWriter.on("createSearchIndexes", name, SMALL);
    List<String> names =
        models.stream()
            .map(
                each ->
                    each.toBsonDocument()
                        .getString("name", new BsonString(DEFAULT_SEARCH_INDEX))
                        .getValue())
            .toList();
    return scope.writing(command.documents("indexes", models), Replies::done).then(done -> names);
  }

  Operation<Void> updateSearchIndex(String index, Bson definition) {
    CommandWriter command =
        CommandWriter.on("updateSearchIndex", name, SMALL).string("name", index);
    return scope.writing(command.document("definition", definition), Replies::done);
  }

  Operation<Void> dropSearchIndex(String index) {
    CommandWriter command = CommandWriter.on("dropSearchIndex", name, SMALL).string("name", index);
    return scope.writing(command, Replies::gone);
  }

  TapAggregate<Document> listSearchIndexes() {
    List<Document> pipeline = List.of(new Document("$listSearchIndexes", new Document()));
    return new TapAggregate<>(scope, name, pipeline, DocumentReader.of(Encoding.DOCUMENT));
  }

  Operation<Void> drop() {
    return scope.writing(CommandWriter.on("drop", name, SMALL), Replies::gone);
  }
}
