// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.driver.TapException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import org.bson.BsonInvalidOperationException;
import org.bson.BsonSerializationException;
import org.bson.json.JsonParseException;
import org.graalvm.polyglot.Value;
import org.graalvm.polyglot.proxy.ProxyExecutable;
import org.graalvm.polyglot.proxy.ProxyObject;

/** The Java functions that scripts can call. Their exceptions become JavaScript errors. */
final class HostFunctions {
  /** A function for scripts. */
  @FunctionalInterface
  interface HostCall {
    /** Runs it; returns null, a string, a number, a boolean, or a JavaScript value. */
    Object run(Value[] arguments);
  }

  private final Map<String, Object> functions = new HashMap<>();
  private Thrower thrower;

  /** Throws an error inside a script. */
  @FunctionalInterface
  interface Thrower {
    /** Throws the error; does not return. */
    void raise(RuntimeException failure);
  }

  /** Sets how exceptions reach scripts; this is possible only after the scripts are loaded. */
  void throwWith(Thrower how) {
    this.thrower = how;
  }

  void add(String name, HostCall call) {
    functions.put(name, (ProxyExecutable) arguments -> guarded(name, call, arguments));
  }

  private Object guarded(String name, HostCall call, Value[] arguments) {
    try {
      return call.run(arguments);
    } catch (TapException
        | IllegalArgumentException
        | IllegalStateException
        | UncheckedIOException
        | JsonParseException
        | BsonSerializationException
        | BsonInvalidOperationException failure) {
      thrower.raise(failure);
      throw new IllegalStateException("the failure of " + name + " was not passed on", failure);
    } catch (ArrayIndexOutOfBoundsException tooFew) {
      throw new IllegalStateException(name + " was called with too few arguments", tooFew);
    }
  }

  /** The functions as a JavaScript object. */
  ProxyObject asObject() {
    return ProxyObject.fromMap(functions);
  }
}
