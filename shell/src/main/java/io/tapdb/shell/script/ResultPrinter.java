// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.shell.print.JsonText;
import io.tapdb.shell.print.Palette;
import io.tapdb.shell.print.Pretty;
import io.tapdb.shell.print.Printable;
import org.bson.BsonArray;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.graalvm.polyglot.PolyglotException;
import org.graalvm.polyglot.Value;

/** Prints the result of a statement; a cursor page by page or completely. */
public final class ResultPrinter {
  /** The output modes. */
  public enum Form {
    /** A page of a cursor at a time, for interactive use. */
    PAGES,
    /** Everything, in the same notation. */
    WHOLE,
    /** Everything as Extended JSON, one document per line. */
    JSON
  }

  private final ScriptEngine engine;
  private final ShellOutput output;
  private final Form form;
  private Value cursor;

  /** A printer for the results of this engine. */
  public ResultPrinter(ScriptEngine engine, ShellOutput output, Form form) {
    this.engine = engine;
    this.output = output;
    this.form = form;
  }

  /** Prints a value; nothing for {@code undefined}. */
  public void print(Value value) {
    if (JsReader.isUndefined(value)) {
      return;
    }
    switch (engine.kind(value)) {
      case "cursor" -> start(value);
      case "stream" -> follow(value);
      case "deferred" -> print(value.invokeMember("finish"));
      case "promise" -> print(engine.settled(value));
      case "shown" -> shown(value);
      default -> plain(value);
    }
  }

  /** A table or report has its fields for JSON; a name or a help text is only text. */
  private void shown(Value value) {
    Value fields = form == Form.JSON ? engine.fields(value) : null;
    if (fields != null && engine.kind(fields).equals("object")) {
      plain(fields);
    } else {
      text(engine.text(value));
    }
  }

  /** A pipe gets a string as it is. */
  private void text(String text) {
    if (form == Form.JSON) {
      output.line(JsonText.relaxed(new BsonString(text)));
    } else {
      output.line(output.palette() == Palette.PLAIN ? text : Printable.lines(text));
    }
  }

  private void plain(Value value) {
    if (value.isString()) {
      text(value.asString());
    } else if (form == Form.JSON) {
      output.line(JsonText.relaxed(engine.forJson(value)));
    } else {
      output.line(Pretty.print(engine.forDisplay(value), output.palette()));
    }
  }

  private void start(Value newCursor) {
    switch (form) {
      case PAGES -> {
        cursor = newCursor;
        more();
      }
      case WHOLE -> whole(new Documents(newCursor, engine));
      case JSON -> {
        Documents documents = new Documents(newCursor, engine);
        while (documents.hasNext()) {
          output.line(JsonText.relaxed(documents.next()));
        }
      }
    }
  }

  /**
   * Prints changes as they come, until the stream ends or the user interrupts it, and closes it.
   */
  private void follow(Value stream) {
    OpenCursor open = Documents.open(stream);
    if (form == Form.PAGES) {
      output.line("Changes appear here; Ctrl-C ends that.");
    }
    try {
      for (Documents changes = new Documents(stream, engine); changes.hasNext(); ) {
        BsonValue change = changes.next();
        output.line(
            form == Form.JSON ? JsonText.relaxed(change) : Pretty.print(change, output.palette()));
      }
    } catch (PolyglotException failure) {
      if (form != Form.PAGES || !ScriptFailure.of(failure).interrupted()) {
        throw failure;
      }
    } finally {
      open.close();
    }
  }

  /** Prints the next page of the last cursor. */
  public void more() {
    if (cursor == null) {
      output.line("no cursor");
      return;
    }
    Documents documents = new Documents(cursor, engine);
    BsonArray page = page(documents);
    boolean more = documents.hasNext();
    if (!page.isEmpty()) {
      output.line(Pretty.print(page, output.palette()));
    }
    if (more) {
      output.line("Type \"it\" for more");
    } else {
      cursor = null;
    }
  }

  private BsonArray page(Documents documents) {
    BsonArray page = new BsonArray();
    int size = engine.displayBatchSize();
    while (page.size() < size && documents.hasNext()) {
      page.add(documents.next());
    }
    return page;
  }

  private void whole(Documents documents) {
    BsonArray first = page(documents);
    if (!documents.hasNext()) {
      if (!first.isEmpty()) {
        output.line(Pretty.print(first, output.palette()));
      }
      return;
    }
    output.line("[");
    for (BsonValue value : first) {
      output.line(indented(value) + ",");
    }
    while (documents.hasNext()) {
      String text = indented(documents.next());
      output.line(documents.hasNext() ? text + "," : text);
    }
    output.line("]");
  }

  private String indented(BsonValue value) {
    return "  " + Pretty.print(value, output.palette()).replace("\n", "\n  ");
  }

  /** The documents of a cursor, directly from the driver unless a script transforms them. */
  private static final class Documents {
    private final Value cursor;
    private final OpenCursor direct;
    private final ScriptEngine engine;

    Documents(Value cursor, ScriptEngine engine) {
      boolean changed = cursor.getMember("_transforms").getArraySize() > 0;
      this.cursor = cursor;
      this.direct = changed ? null : open(cursor);
      this.engine = engine;
    }

    private static OpenCursor open(Value cursor) {
      return cursor.invokeMember("_open").asHostObject();
    }

    boolean hasNext() {
      return cursor.invokeMember("hasNext").asBoolean();
    }

    BsonValue next() {
      return direct != null ? direct.next() : engine.forDisplay(cursor.invokeMember("next"));
    }
  }
}
