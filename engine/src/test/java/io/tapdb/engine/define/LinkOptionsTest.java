// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.TestEngine;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.engine.write.WriteListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options {@code mirror}, {@code sources} and {@code writable} in create and collMod. */
class LinkOptionsTest {
  private final TestEngine engine = new TestEngine();

  private void create(String name, String options) {
    Namespace namespace = new Namespace("test", name);
    engine.await(
        (WriteListener<Boolean> l) ->
            engine
                .engine()
                .catalogChanges()
                .create(namespace, Json.parse(options), Operation.UNSTOPPABLE, l));
  }

  private String options() {
    try (ReadView view = engine.engine().links().readView(LinkId.of(""), ReadAt.NEWEST)) {
      return view.find(TestEngine.COLL).options().toString();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {mirror: 'a'} | {mirror: {from: 'test.a'}}
          {mirror: {filter: {}, from: 'x.a.b'}} | {mirror: {from: 'x.a.b'}}
          {mirror: {from: 'a', start: {after: 5.0}}} | {mirror: {from: 'test.a', start: {after: {$numberLong: '5'}}}}
          {mirror: {from: 'tapdb://h:1,[::1]/x.a?tls=true', start: 'now'}} | {mirror: {from: 'tapdb://h:1,[::1]/x.a?tls=true', start: 'now'}}
          {sources: ['a', {from: 'b', replace: false, ids: 'tag'}], writable: true} | {sources: [{from: 'test.a'}, {from: 'test.b', ids: 'tag'}]}
          {writable: false, sources: ['a']} | {sources: [{from: 'test.a'}], writable: false}
          {sources: [], mirror: null} | {}
          """)
  void areStoredInOneForm(String given, String stored) {
    engine.create(given);
    engine.create(stored);
    assertThat(options()).isEqualTo(Json.parse(stored).toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {mirror: 'a', sources: ['b']} | 72 | either
          {sources: ['a', 'test.a']} | 72 | twice
          {sources: ['tapdb://h1,h2/x.a', 'tapdb://h2/x.a']} | 72 | twice
          {mirror: 'c'} | 5 | test.c => test.c
          {mirror: 5} | 14 | string or object
          {sources: 'a'} | 14 | array
          {mirror: {}} | 72 | needs 'from'
          {mirror: ''} | 73 | empty
          {mirror: {from: 'a', replace: true}} | 72 | no field 'replace'
          {sources: [{from: 'a', ids: 'keep'}]} | 72 | tag
          {mirror: {from: 'a', start: {after: -1}}} | 72 | 'start'
          {mirror: {from: 'a', start: {after: 1.5}}} | 72 | 'start'
          {mirror: {from: 'a', start: 'yesterday'}} | 72 | 'start'
          {mirror: {from: 'a', filter: {a: {$bad: 1}}}} | 2 | $bad
          {mirror: 'local.a'} | 72 | not in the oplog
          {mirror: 'admin.system.users'} | 72 | belongs to the server
          {mirror: 'tapdb://me:secret@h/x.a'} | 72 | credential
          {mirror: 'tapdb://h/x.a?password=secret'} | 72 | credential
          {mirror: 'mongodb://h/x.a'} | 72 | tapdb://
          {mirror: 'mongodb+srv://u:p@h/x.a'} | 72 | tapdb migrate
          {mirror: 'tapdb://h/x'} | 72 | DATABASE.COLLECTION
          {mirror: 'tapdb://h:99999/x.a'} | 72 | HOST:PORT
          {mirror: 'tapdb:///x.a'} | 72 | HOST:PORT
          {mirror: 'a', writable: false} | 72 | only for
          {viewOn: 'a', mirror: 'b'} | 72 | view
          """)
  void mistakesCreateNothing(String given, int code, String message) {
    assertThatThrownBy(() -> engine.create(given))
        .isInstanceOfSatisfying(
            TapdbException.class, refused -> assertThat(refused.code().code()).isEqualTo(code))
        .hasMessageContaining(message)
        .hasMessageNotContaining("secret");
    assertThat(engine.log).isEmpty();
  }

  @Test
  void veryLongUriIsRefusedAtOnce() {
    String uri = "tapdb://h/x.a" + "?password".repeat(100_000);
    assertThatThrownBy(() -> engine.create("{mirror: '" + uri + "'}"))
        .hasMessageContaining("must have the form");
  }

  @Test
  void wayBackThroughOtherCollectionsIsRefused() {
    engine.create("{}");
    create("a", "{mirror: 'c'}");
    create("b", "{sources: ['x', 'a']}");

    assertThatThrownBy(() -> engine.modify("{sources: ['b']}", Operation.UNSTOPPABLE))
        .hasMessageContaining("test.c => test.a => test.b => test.c");
  }

  @Test
  void renameCannotMakeItACollectionOfTheServer() {
    engine.create("{sources: ['a']}");

    assertThatThrownBy(
            () ->
                engine.await(
                    (WriteListener<Boolean> l) ->
                        engine
                            .engine()
                            .catalogChanges()
                            .rename(
                                TestEngine.COLL,
                                Namespace.parse("config.jobs"),
                                true,
                                RenameCollection.Expected.ANY,
                                Operation.UNSTOPPABLE,
                                l)))
        .hasMessageContaining("belongs to the server");
  }

  @Test
  void nowIsTheMomentOfTheFirstCommandThatSaysIt() {
    engine.insertInto(new Namespace("test", "a"), "{}", "{}");
    engine.create("{sources: [{from: 'a', start: 'now'}]}");
    engine.insertInto(new Namespace("test", "a"), "{}");
    engine.create("{sources: [{from: 'a', start: 'now'}]}");
    engine.modify(
        "{sources: [{from: 'a', start: 'now'}, {from: 'b', start: 'now'}]}", Operation.UNSTOPPABLE);

    assertThat(engine.engine().links().declared())
        .extracting(link -> link.start().doc().get("after").int64())
        .containsExactly(2L, 0L);
  }

  @Test
  void onlyAnEmptyCollectionBecomesAMirror() {
    engine.insert("{_id: 1}");
    assertThatThrownBy(() -> engine.modify("{mirror: 'a'}", Operation.UNSTOPPABLE))
        .hasMessageContaining("has to begin empty");

    engine.delete("{}", true);
    engine.modify("{mirror: 'tapdb://old/x.a'}", Operation.UNSTOPPABLE);
    LinkId id = engine.engine().links().declared().getFirst().id();
    engine.modify("{mirror: 'tapdb://new/x.a'}", Operation.UNSTOPPABLE);
    assertThat(engine.engine().links().declared().getFirst().id()).isEqualTo(id);
  }
}
