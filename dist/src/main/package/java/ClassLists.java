// SPDX-License-Identifier: Apache-2.0
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.InvokeDynamicEntry;
import java.lang.classfile.constantpool.LoadableConstantEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.MethodTypeEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.invoke.MethodHandleInfo;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes for each process the list from which the JVM makes its archive of classes. The arguments
 * are the table {@code classes}, the directory {@code app} of a package, and where to write.
 *
 * <p>The JVM names a lambda by its position in its class, which most changes move. So the table has
 * only classes, and their lambdas are looked up here.
 */
final class ClassLists {
  /** In the order of the table's columns. */
  private static final List<String> PROCESSES = List.of("node", "tools", "backup", "migrate");

  private static final Pattern CLASS_IN_DESCRIPTOR = Pattern.compile("L([^; ]+);");

  /** Those of the process that still exist. */
  private final Map<String, ClassModel> classes = new LinkedHashMap<>();

  /** What the JVM archives by itself comes first. */
  private final List<String> lines =
      new ArrayList<>(
          Files.readAllLines(Path.of(System.getProperty("java.home"), "lib", "classlist")));

  private ClassLists() throws IOException {}

  public static void main(String[] arguments) throws IOException {
    List<String> table = Files.readAllLines(Path.of(arguments[0]));
    Map<String, Optional<ClassModel>> parsed = new HashMap<>();
    try (URLClassLoader jars = jarsOf(Path.of(arguments[1]))) {
      for (String process : PROCESSES) {
        ClassLists list = new ClassLists();
        for (String name : column(table, PROCESSES.indexOf(process))) {
          if (name.startsWith("@")) {
            list.lines.add(name);
          } else {
            parsed
                .computeIfAbsent(name, _ -> parse(name, jars))
                .ifPresent(model -> list.classes.put(name, model));
          }
        }
        list.classes.forEach(list::add);
        Files.write(Path.of(arguments[2], process + ".classes"), list.lines);
      }
    }
  }

  private static List<String> column(List<String> table, int column) {
    List<String> names = new ArrayList<>();
    String prefix = "";
    for (String row : table) {
      if (row.endsWith("/")) {
        prefix = row;
      } else if (!row.startsWith("#") && row.charAt(column) != '-') {
        names.add(prefix + row.substring(PROCESSES.size() + 1));
      }
    }
    return names;
  }

  private static URLClassLoader jarsOf(Path app) throws IOException {
    List<URL> jars = new ArrayList<>();
    for (String jar : Files.readString(app.resolve("node.classpath")).strip().split(":")) {
      jars.add(app.resolve(jar.replace("@lib@", "lib")).toUri().toURL());
    }
    return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  private static Optional<ClassModel> parse(String name, ClassLoader jars) {
    try (InputStream file = jars.getResourceAsStream(name + ".class")) {
      return file == null
          ? Optional.empty()
          : Optional.of(ClassFile.of().parse(file.readAllBytes()));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void add(String name, ClassModel model) {
    lines.add(name);
    for (PoolEntry entry : model.constantPool()) {
      if (entry instanceof InvokeDynamicEntry call
          && call.bootstrap().bootstrapMethod().reference().name().equalsString("metafactory")) {
        addLambda(name, call);
      }
    }
  }

  /** Writes it as {@code -XX:DumpLoadedClassList} does. */
  private void addLambda(String caller, InvokeDynamicEntry call) {
    List<LoadableConstantEntry> arguments = call.bootstrap().arguments();
    MethodHandleEntry handle = (MethodHandleEntry) arguments.get(1);
    MemberRefEntry method = handle.reference();
    String lambda =
        String.join(
            " ",
            call.name(),
            call.type(),
            ((MethodTypeEntry) arguments.get(0)).descriptor(),
            "REF_" + MethodHandleInfo.referenceKindToString(handle.kind()),
            method.owner().name(),
            method.name(),
            method.type(),
            ((MethodTypeEntry) arguments.get(2)).descriptor());
    Stream<String> types = CLASS_IN_DESCRIPTOR.matcher(lambda).results().map(type -> type.group(1));
    if (Stream.concat(Stream.of(caller, method.owner().asInternalName()), types)
        .allMatch(this::mayBeLinked)) {
      lines.add("@lambda-proxy " + caller + " " + lambda);
    }
  }

  /**
   * Whether a lambda that names this class is archived. If the process does not load the class, it
   * has no use for the lambda. And the JVM drops a class of Java 5 that it had to link, but keeps
   * the method that the lambda calls, with addresses that differ in every run.
   */
  private boolean mayBeLinked(String name) {
    ClassModel model = classes.get(name);
    return model != null
        && model.majorVersion() >= ClassFile.JAVA_6_VERSION
        && Stream.concat(model.superclass().stream(), model.interfaces().stream())
            .allMatch(parent -> mayBeLinked(parent.asInternalName()));
  }
}
