// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.released;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.ClassFile;
import javassist.bytecode.MethodInfo;

/** A jar with the public classes of a package, reduced to their signatures. */
final class ApiJar {
  /** The earliest date of a jar entry, so that the same classes produce the same file. */
  private static final long NO_TIME = 315_619_200_000L;

  private ApiJar() {}

  /**
   * Writes a jar.
   *
   * @param classes the directory of the package
   * @param keeps selects the methods to include besides public and protected ones
   */
  static void write(Path classes, Predicate<String> keeps, Path jar) throws IOException {
    Map<String, ClassFile> visible = read(classes);
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      for (ClassFile each : visible.values()) {
        each.getMethods().removeIf(method -> isHidden(method) || !keeps.test(method.getName()));
        each.getFields().removeIf(field -> isHidden(field.getAccessFlags()));
        each.prune();
        JarEntry entry = new JarEntry(each.getName().replace('.', '/') + ".class");
        entry.setTime(NO_TIME);
        out.putNextEntry(entry);
        each.write(new DataOutputStream(out));
        out.closeEntry();
      }
    }
  }

  private static Map<String, ClassFile> read(Path classes) throws IOException {
    Map<String, ClassFile> visible = new TreeMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(classes, "*.class")) {
      for (Path file : files) {
        byte[] bytes = Files.readAllBytes(file);
        ClassFile read = new ClassFile(new DataInputStream(new ByteArrayInputStream(bytes)));
        int access = read.getInnerAccessFlags();
        if (!isHidden(access == -1 ? read.getAccessFlags() : access)) {
          visible.put(read.getName(), read);
        }
      }
    }
    return visible;
  }

  private static boolean isHidden(MethodInfo method) {
    return isHidden(method.getAccessFlags()) || method.isStaticInitializer();
  }

  private static boolean isHidden(int access) {
    return AccessFlag.isPrivate(access) || AccessFlag.isPackage(access);
  }
}
