// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.packages;

import java.io.IOException;
import java.io.InputStream;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.zip.ZipFile;

/**
 * Follows the references from all classes of TapDB through a class path, and finds those that lead
 * nowhere.
 *
 * <p>A class reaches the classes that it links to, those that its strings name, and their providers
 * in {@code META-INF/services}. A string that names a class or a module of the JDK counts as a use
 * of it.
 */
final class Reachability {
  private static final String SERVICES = "META-INF/services/";
  private static final ModuleFinder JDK = ModuleFinder.ofSystem();

  /** A reference to a class or a module that is in no jar and not in the runtime. */
  record Missing(String from, String to) {
    @Override
    public String toString() {
      return from + " -> " + to;
    }
  }

  private final Map<String, JarFile> jarOfClass = new HashMap<>();
  private final Map<String, List<String>> providers = new HashMap<>();
  private final Map<String, String> moduleOfPackage = new HashMap<>();
  private final Set<String> modulesOfJdk = new HashSet<>();
  private final Set<String> runtime = new HashSet<>();
  private final Set<String> reached = new HashSet<>();
  private final Deque<String> waiting = new ArrayDeque<>();
  private final List<Missing> missing = new ArrayList<>();

  private Reachability(Collection<String> modules) {
    for (ModuleReference module : JDK.findAll()) {
      ModuleDescriptor descriptor = module.descriptor();
      modulesOfJdk.add(descriptor.name());
      descriptor.packages().forEach(name -> moduleOfPackage.put(name, descriptor.name()));
    }
    modules.forEach(this::link);
  }

  /** What is missing from these jars, on a runtime that jlink makes of these modules. */
  static List<Missing> missing(List<Path> classPath, Collection<String> modules)
      throws IOException {
    Reachability scan = new Reachability(modules);
    List<JarFile> jars = new ArrayList<>();
    try {
      for (Path path : classPath) {
        jars.add(new JarFile(path.toFile(), false, ZipFile.OPEN_READ, Runtime.version()));
        scan.index(jars.getLast());
      }
      return scan.follow();
    } finally {
      for (JarFile jar : jars) {
        jar.close();
      }
    }
  }

  private void link(String module) {
    if (modulesOfJdk.contains(module) && runtime.add(module)) {
      JDK.find(module).orElseThrow().descriptor().requires().stream()
          .filter(each -> !each.modifiers().contains(ModuleDescriptor.Requires.Modifier.STATIC))
          .forEach(each -> link(each.name()));
    }
  }

  private void index(JarFile jar) throws IOException {
    for (JarEntry entry : jar.versionedStream().toList()) {
      String name = entry.getName();
      if (name.endsWith(".class")) {
        jarOfClass.putIfAbsent(name.substring(0, name.lastIndexOf('.')).replace('/', '.'), jar);
      } else if (name.startsWith(SERVICES) && !entry.isDirectory()) {
        List<String> known =
            providers.computeIfAbsent(name.substring(SERVICES.length()), key -> new ArrayList<>());
        new String(read(jar, name), StandardCharsets.UTF_8)
            .lines()
            .map(line -> line.replaceAll("#.*", "").strip())
            .filter(line -> !line.isEmpty())
            .forEach(known::add);
      }
    }
  }

  private List<Missing> follow() throws IOException {
    for (String name : new TreeSet<>(jarOfClass.keySet())) {
      if (name.startsWith("io.tapdb.")) {
        reach(name, name);
      }
    }
    while (!waiting.isEmpty()) {
      String name = waiting.remove();
      ConstantPool pool =
          ConstantPool.of(read(jarOfClass.get(name), name.replace('.', '/') + ".class"));
      pool.classes().forEach(each -> reach(name, each));
      for (String text : pool.strings()) {
        if (jarOfClass.containsKey(text) || moduleOf(text) != null) {
          reach(name, text);
        }
      }
    }
    return missing;
  }

  private void reach(String from, String name) {
    boolean inJar = jarOfClass.containsKey(name);
    if (!inJar && !runtime.contains(moduleOf(name))) {
      missing.add(new Missing(from, name));
    } else if (reached.add(name)) {
      if (inJar) {
        waiting.add(name);
      }
      providers.getOrDefault(name, List.of()).forEach(provider -> reach(name, provider));
    }
  }

  /** The module of the JDK that has this name or a class of this name, or null. */
  private String moduleOf(String name) {
    if (modulesOfJdk.contains(name)) {
      return name;
    }
    int dot = name.lastIndexOf('.');
    boolean isClass =
        dot > 0 && dot + 1 < name.length() && Character.isUpperCase(name.charAt(dot + 1));
    return isClass ? moduleOfPackage.get(name.substring(0, dot)) : null;
  }

  private static byte[] read(JarFile jar, String name) throws IOException {
    try (InputStream in = jar.getInputStream(jar.getEntry(name))) {
      return in.readAllBytes();
    }
  }
}
