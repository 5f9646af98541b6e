// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.io.Serializable;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * A copy of TapDB with one planted fault, which proves that a check finds it. As in mutation
 * testing, a piece of one class's source is replaced and compiled, so main code needs no switch.
 *
 * <p>All of TapDB's classes are loaded anew. What a scenario throws is therefore no instance of the
 * test's own classes: compare its message and stack trace.
 */
public final class Mutant extends ClassLoader {
  /** A lambda whose captured values are serializable: it is copied to the faulty code. */
  public interface Scenario extends Runnable, Serializable {}

  private final Map<Path, String> sources = new HashMap<>();
  private final Map<String, ByteArrayOutputStream> compiled = new HashMap<>();

  private Mutant() {
    super(Mutant.class.getClassLoader());
  }

  /**
   * Plants a fault in a top-level class.
   *
   * @param sound text that occurs exactly once in its source
   * @param faulty what stands there instead
   */
  public static Mutant of(Class<?> type, String sound, String faulty) {
    return new Mutant().and(type, sound, faulty);
  }

  /** The same for a class that the test cannot see, by its full name. */
  public static Mutant of(String type, String sound, String faulty) {
    return new Mutant().and(type, sound, faulty);
  }

  /** Replaces one more piece of source, for a fault that needs several. */
  public Mutant and(Class<?> type, String sound, String faulty) {
    return and(type.getName(), sound, faulty);
  }

  /** The same by the full name of the class. */
  public Mutant and(String type, String sound, String faulty) {
    String module = type.split("\\.")[2];
    Path file =
        Path.of(System.getProperty("tapdb.root"), module, "src/main/java")
            .resolve(type.replace('.', '/') + ".java");
    try {
      String source = sources.getOrDefault(file, Files.readString(file));
      if (!source.contains(sound) || source.indexOf(sound) != source.lastIndexOf(sound)) {
        throw new IllegalArgumentException(file + " must contain exactly once: " + sound);
      }
      sources.put(file, source.replace(sound, faulty));
      compile();
      return this;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Runs a lambda on the faulty code, where it may also catch and assert what it expects. */
  public void run(Scenario scenario) {
    try {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
        out.writeObject(scenario);
      }
      try (ObjectInputStream copy = new Copying(bytes.toByteArray())) {
        ((Runnable) copy.readObject()).run();
      }
    } catch (IOException | ClassNotFoundException failed) {
      throw new IllegalArgumentException("cannot copy the scenario", failed);
    }
  }

  /** Runs a scenario on the faulty code; its class needs a constructor without parameters. */
  public void run(Class<? extends Runnable> scenario) {
    create(Runnable.class, scenario).run();
  }

  /** Creates a scenario on the faulty code, to be called through an interface of the JDK. */
  public <T> T create(Class<T> jdkInterface, Class<? extends T> scenario) {
    try {
      Constructor<?> constructor = loadClass(scenario.getName()).getDeclaredConstructor();
      constructor.setAccessible(true);
      return jdkInterface.cast(constructor.newInstance());
    } catch (ReflectiveOperationException failed) {
      throw new IllegalArgumentException("cannot create " + scenario, failed);
    }
  }

  /** Writes the faulty class files to a directory, for the front of another JVM's class path. */
  public void writeTo(Path directory) throws IOException {
    for (Map.Entry<String, ByteArrayOutputStream> each : compiled.entrySet()) {
      Path file = directory.resolve(each.getKey().replace('.', '/') + ".class");
      Files.createDirectories(file.getParent());
      Files.write(file, each.getValue().toByteArray());
    }
  }

  /** Compiles the changed classes together, so that one can use what was planted in another. */
  private void compile() throws IOException {
    List<JavaFileObject> changed = new ArrayList<>();
    sources.forEach(
        (file, text) ->
            changed.add(
                new SimpleJavaFileObject(file.toUri(), JavaFileObject.Kind.SOURCE) {
                  @Override
                  public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                    return text;
                  }
                }));
    JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    StringWriter messages = new StringWriter();
    List<String> options = List.of("-proc:none", "-g");
    try (JavaFileManager files = new InMemory(javac.getStandardFileManager(null, null, null))) {
      if (!javac.getTask(messages, files, null, options, null, changed).call()) {
        throw new IllegalArgumentException("the planted fault does not compile: " + messages);
      }
    }
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith("io.tapdb.")) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    byte[] code = compiled.containsKey(name) ? compiled.get(name).toByteArray() : original(name);
    return defineClass(name, code, 0, code.length);
  }

  private byte[] original(String name) throws ClassNotFoundException {
    try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (file == null) {
        throw new ClassNotFoundException(name);
      }
      return file.readAllBytes();
    } catch (IOException failed) {
      throw new ClassNotFoundException(name, failed);
    }
  }

  /** Reads objects as instances of this loader's classes. */
  private final class Copying extends ObjectInputStream {
    Copying(byte[] bytes) throws IOException {
      super(new ByteArrayInputStream(bytes));
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass type) throws ClassNotFoundException {
      return Class.forName(type.getName(), false, Mutant.this);
    }
  }

  /** Collects the compiler's class files. */
  private final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {
    InMemory(JavaFileManager classPath) {
      super(classPath);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        Location location, String name, JavaFileObject.Kind kind, FileObject source) {
      return new SimpleJavaFileObject(URI.create("mutant:/" + name), kind) {
        @Override
        public OutputStream openOutputStream() {
          compiled.put(name, new ByteArrayOutputStream());
          return compiled.get(name);
        }
      };
    }
  }
}
