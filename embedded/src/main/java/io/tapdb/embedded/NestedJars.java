// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The content of the jars inside this library's jar, as resources. Each is copied to a file that is
 * deleted as it is opened, so none is left when the JVM is killed.
 */
final class NestedJars extends ClassLoader {
  private static final String LIST = "META-INF/tapdb/class-path";
  private static final int COPY_BYTES = 256 << 10;

  private final List<JarFile> jars = new ArrayList<>();

  private NestedJars() {
    super(null);
  }

  /** The jars among the resources of that loader, if it has any. */
  static Optional<ClassLoader> of(ClassLoader outer) throws IOException {
    try (InputStream list = outer.getResourceAsStream(LIST)) {
      if (list == null) {
        return Optional.empty();
      }
      NestedJars nested = new NestedJars();
      byte[] buffer = new byte[COPY_BYTES];
      for (String name : new String(list.readAllBytes(), StandardCharsets.UTF_8).split(":")) {
        try (InputStream jar = outer.getResourceAsStream(name.strip())) {
          nested.jars.add(open(jar, buffer));
        }
      }
      return Optional.of(nested);
    }
  }

  private static JarFile open(InputStream jar, byte[] buffer) throws IOException {
    Path copy = Files.createTempFile("tapdb-", ".jar");
    // appending, since ext4 writes a truncated file to the disk when it is closed
    try (OutputStream out = new FileOutputStream(copy.toFile(), true)) {
      for (int count = jar.read(buffer); count >= 0; count = jar.read(buffer)) {
        out.write(buffer, 0, count);
      }
      return new JarFile(
          copy.toFile(), false, JarFile.OPEN_READ | JarFile.OPEN_DELETE, Runtime.version());
    } finally {
      Files.deleteIfExists(copy);
    }
  }

  @Override
  public InputStream getResourceAsStream(String name) {
    try {
      for (JarFile jar : jars) {
        JarEntry entry = jar.getJarEntry(name);
        if (entry != null) {
          return jar.getInputStream(entry);
        }
      }
      return null;
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public URL getResource(String name) {
    return resources(name).findFirst().orElse(null);
  }

  @Override
  public Enumeration<URL> getResources(String name) {
    return Collections.enumeration(resources(name).toList());
  }

  @Override
  public Stream<URL> resources(String name) {
    return jars.stream().filter(jar -> jar.getEntry(name) != null).map(jar -> url(jar, name));
  }

  private URL url(JarFile jar, String name) {
    URLStreamHandler handler =
        new URLStreamHandler() {
          @Override
          protected URLConnection openConnection(URL address) {
            return new URLConnection(address) {
              @Override
              public void connect() {}

              @Override
              public InputStream getInputStream() throws IOException {
                return jar.getInputStream(jar.getEntry(name));
              }
            };
          }
        };
    try {
      return URL.of(new URI("tapdb", null, "/" + jars.indexOf(jar) + "/" + name, null), handler);
    } catch (MalformedURLException | URISyntaxException malformed) {
      throw new IllegalArgumentException(name, malformed);
    }
  }
}
