// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.util.Enumeration;

/**
 * The class loader of all embedded nodes, which shares only the JDK and this package with the
 * program. There is one, and it stays, because RocksDB's native code cannot be unloaded.
 */
final class NodeClasses extends ClassLoader {
  private static final String SHARED = NodeClasses.class.getPackageName() + ".";
  private static final String SET = SHARED + "set.";
  private static final ClassLoader PROGRAM = NodeClasses.class.getClassLoader();

  private static NodeClasses instance;

  static {
    registerAsParallelCapable();
  }

  /** Only asked for resources. */
  private final ClassLoader libraries;

  private NodeClasses(ClassLoader libraries) {
    super("tapdb", getPlatformClassLoader());
    this.libraries = libraries;
  }

  static EmbeddedTapDb start(EmbeddedOptions options) {
    try {
      return (EmbeddedTapDb)
          instance()
              .loadClass(SET + "GuestSet")
              .getMethod("start", EmbeddedOptions.class)
              .invoke(null, options);
    } catch (InvocationTargetException failed) {
      throw failed.getCause() instanceof RuntimeException refused
          ? refused
          : new EmbeddedException("the set cannot start: " + failed.getCause(), failed.getCause());
    } catch (IOException | ReflectiveOperationException failed) {
      throw new EmbeddedException(
          "TapDB cannot be unpacked into java.io.tmpdir: " + failed, failed);
    }
  }

  /** Before the jar is packaged, as in an IDE, the libraries are on the class path. */
  private static synchronized NodeClasses instance() throws IOException {
    if (instance == null) {
      instance = new NodeClasses(NestedJars.of(PROGRAM).orElse(PROGRAM));
    }
    return instance;
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (name.startsWith(SHARED) && !name.startsWith(SET)) {
      return PROGRAM.loadClass(name);
    }
    ClassLoader source = name.startsWith(SET) ? PROGRAM : libraries;
    try (InputStream in = source.getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] code = in.readAllBytes();
      return defineClass(name, code, 0, code.length);
    } catch (IOException unreadable) {
      throw new ClassNotFoundException(name, unreadable);
    }
  }

  @Override
  protected URL findResource(String name) {
    return libraries.getResource(name);
  }

  @Override
  protected Enumeration<URL> findResources(String name) throws IOException {
    return libraries.getResources(name);
  }
}
