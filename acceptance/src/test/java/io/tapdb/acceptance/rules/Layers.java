// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.rules;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.Architectures;
import com.tngtech.archunit.library.Architectures.LayeredArchitecture;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import io.tapdb.replica.node.NodeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Which modules, packages and libraries each module may depend on, as ArchUnit rules. */
final class Layers {
  static final String ROOT = "io.tapdb.";

  /** Modules with pure logic: time, randomness and threads are passed in. */
  static final List<String> CORES =
      List.of(
          "document",
          "oplog",
          "engine",
          "election",
          "flowcontrol",
          "mirrorreads",
          "replica",
          "links",
          "backup",
          "commands",
          "script",
          "search");

  /** The modules that each module may import. */
  static final Map<String, Set<String>> DEPENDENCIES = dependencies();

  /** The types of the oplog that engine and election may use. */
  private static final Set<String> SHARED_OPLOG_TYPES =
      Set.of(
          ROOT + "oplog.OpTime",
          ROOT + "oplog.DiskFullException",
          ROOT + "oplog.DiskErrors",
          ROOT + "oplog.io.BulkWriter",
          ROOT + "oplog.io.UncachedFile");

  private static final Map<String, Set<String>> LIBRARIES =
      Map.of(
          "io.grpc..", Set.of("proto", "server", "driver", "acceptance"),
          "com.google.protobuf..", Set.of("proto", "server", "driver", "acceptance"),
          "io.netty..", Set.of("server", "embedded", "driver"),
          "org.rocksdb..", Set.of("engine"),
          "org.apache.lucene.index..", Set.of("search", "perf"),
          "net.openhft..", Set.of("engine"),
          "run.endive..", Set.of("script"),
          "software.amazon..", Set.of("backupstore"),
          "com.google.crypto..", Set.of("backupstore"),
          "io.micrometer..", Set.of("server"));

  /** The top-level packages of replica, each with its subpackages, from the bottom up. */
  static final List<String> REPLICA_PACKAGES =
      List.of(
          ("fitness identity level peer port periodic data parameter script session sync slow shape"
                  + " member concern flow mirroredread health changestream auth node scrub load history"
                  + " compare")
              .split(" "));

  private Layers() {}

  private static Map<String, Set<String>> dependencies() {
    Map<String, Set<String>> allowed = new TreeMap<>();
    allowed.put("testkit", Set.of());
    allowed.put("proto", Set.of());
    allowed.put("invariant", Set.of());
    allowed.put("oplog", Set.of("invariant"));
    allowed.put("document", Set.of("invariant"));
    allowed.put("engine", Set.of("invariant", "document", "oplog"));
    allowed.put("election", Set.of("invariant", "oplog"));
    allowed.put("flowcontrol", Set.of());
    allowed.put("mirrorreads", Set.of());
    Set<String> logic =
        Set.of(
            "invariant", "document", "oplog", "engine", "election", "flowcontrol", "mirrorreads");
    allowed.put("replica", logic);
    allowed.put("links", with(logic, "replica"));
    allowed.put("backup", with(logic, "replica", "links"));
    allowed.put("commands", with(logic, "replica", "links", "backup"));
    Set<String> node = with(logic, "replica", "links", "backup", "commands");
    allowed.put("search", Set.of("invariant", "document", "oplog", "engine"));
    allowed.put("script", Set.of("invariant", "document"));
    allowed.put("server", with(node, "script", "search", "proto"));
    allowed.put("embedded", with(node, "server"));
    allowed.put("driver", Set.of("proto"));
    allowed.put("shell", Set.of("proto", "driver"));
    allowed.put("backupstore", with(logic, "replica", "backup", "proto"));
    allowed.put("tools", with(node, "proto", "server", "driver", "shell", "backupstore"));
    allowed.put("sim", with(node, "search"));
    allowed.put("harness", Set.of("driver"));
    return allowed;
  }

  private static Set<String> with(Set<String> modules, String... more) {
    Set<String> all = new TreeSet<>(modules);
    all.addAll(List.of(more));
    return all;
  }

  /** A checker that used the code of a feature would share its mistakes. */
  private static ArchRule lifeCheckersSeeOnlyWhatUsersSee() {
    return noClasses()
        .that()
        .resideInAPackage(ROOT + "sim.life.*")
        .and()
        .resideOutsideOfPackages(packages("sim.life.model"), packages("sim.life.fault"))
        // it runs the tool
        .and()
        .haveNameNotMatching(".*\\.BackupCli(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "io\\.tapdb\\.(?!document\\.bson\\.|sim\\.(life\\.|report\\.|set\\.FaultKind|client\\.KnownTimes)).*");
  }

  /** All rules. */
  static List<ArchRule> rules() {
    List<ArchRule> rules = new ArrayList<>();
    DEPENDENCIES.forEach((module, allowed) -> rules.add(dependenciesOf(module, allowed)));
    for (String module : List.of("engine", "election")) {
      rules.add(onlySharedOplogTypes(module));
    }
    LIBRARIES.forEach((library, modules) -> rules.add(onlyIn(library, modules)));
    for (String module : DEPENDENCIES.keySet()) {
      if (!Set.of("driver", "replica", "sim")
          .contains(module)) { // its public API and its internal packages need each other
        rules.add(noCyclesIn(module));
      }
    }
    rules.add(inOrder("replica", REPLICA_PACKAGES));
    rules.add(nodeContextOnlyIn(packages("replica"), ROOT + "commands"));
    rules.add(lifeCheckersSeeOnlyWhatUsersSee());
    // no node runs the client of backups
    rules.add(
        onlyIn(packages("backup.client"), Set.of("backup.client", "backupstore", "tools", "sim")));
    for (String module : CORES) {
      rules.add(noThreadsIn(module));
      rules.add(noClockOrRandomnessIn(module));
    }
    return rules;
  }

  static ArchRule dependenciesOf(String module, Set<String> allowed) {
    List<String> banned = new ArrayList<>();
    banned.add(packages("perf"));
    banned.add(packages("acceptance"));
    for (String other : DEPENDENCIES.keySet()) {
      if (!other.equals(module) && !allowed.contains(other)) {
        banned.add(packages(other));
      }
    }
    return noClasses()
        .that()
        .resideInAPackage(packages(module))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(banned.toArray(String[]::new))
        .allowEmptyShould(true);
  }

  static ArchRule onlySharedOplogTypes(String module) {
    return noClasses()
        .that()
        .resideInAPackage(packages(module))
        .should()
        .dependOnClassesThat(
            describe(
                "belong to the oplog and are not " + SHARED_OPLOG_TYPES,
                (JavaClass other) ->
                    other.getPackageName().startsWith(ROOT + "oplog")
                        && !SHARED_OPLOG_TYPES.contains(other.getName())))
        .allowEmptyShould(true);
  }

  static ArchRule onlyIn(String library, Set<String> modules) {
    String[] allowed = modules.stream().map(Layers::packages).toArray(String[]::new);
    return noClasses()
        .that()
        .resideOutsideOfPackages(allowed)
        .should()
        .dependOnClassesThat()
        .resideInAPackage(library);
  }

  /** The classes of other packages are given the parts of a node that they use. */
  static ArchRule nodeContextOnlyIn(String... packages) {
    return noClasses()
        .that()
        .resideOutsideOfPackages(packages)
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(NodeContext.class);
  }

  /** The packages of a module are in layers: none depends on one that depends on it. */
  static ArchRule noCyclesIn(String module) {
    return SlicesRuleDefinition.slices()
        .assignedFrom(new Packages(ROOT + module))
        .should()
        .beFreeOfCycles()
        .allowEmptyShould(true);
  }

  /** Each top-level package of a module is listed, and depends only on those before it. */
  static ArchRule inOrder(String module, List<String> bottomUp) {
    String root = ROOT + module;
    LayeredArchitecture layers =
        Architectures.layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .optionalLayer(module)
            .definedBy(root)
            .whereLayer(module)
            .mayNotBeAccessedByAnyLayer();
    List<String> above = new ArrayList<>(List.of(module));
    for (String name : bottomUp.reversed()) {
      layers =
          layers
              .layer(name)
              .definedBy(root + "." + name + "..")
              .whereLayer(name)
              .mayOnlyBeAccessedByLayers(above.toArray(String[]::new));
      above.add(name);
    }
    return layers.ensureAllClassesAreContainedInArchitectureIgnoring(
        JavaClass.Predicates.resideOutsideOfPackage(packages(module)));
  }

  /** Makes each package below a root a slice. */
  private record Packages(String root) implements SliceAssignment {
    @Override
    public String getDescription() {
      return "packages of " + root;
    }

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      String name = type.getPackageName();
      return name.equals(root) || name.startsWith(root + ".")
          ? SliceIdentifier.of(name)
          : SliceIdentifier.ignore();
    }
  }

  static ArchRule noThreadsIn(String module) {
    return noClasses()
        .that()
        .resideInAPackage(packages(module))
        .and(isOutsideOfIo())
        .should()
        .dependOnClassesThat(
            describe("create threads; take an executor as a parameter instead", Layers::isThreads))
        .allowEmptyShould(true);
  }

  static ArchRule noClockOrRandomnessIn(String module) {
    return noClasses()
        .that()
        .resideInAPackage(packages(module))
        .and(isOutsideOfIo())
        .should()
        .accessTargetWhere(
            describe(
                "reads the clock or randomness of the machine; take it as a parameter instead",
                Layers::isOfTheMachine))
        .allowEmptyShould(true);
  }

  /** Packages called {@code io} may do I/O; the {@code io} in {@code io.tapdb} does not count. */
  private static DescribedPredicate<JavaClass> isOutsideOfIo() {
    return describe(
        "are outside of packages called io",
        type -> !(type.getPackageName() + ".").substring(ROOT.length()).contains(".io."));
  }

  private static boolean isThreads(JavaClass type) {
    String name = type.getName();
    return Set.of(
                "java.lang.Thread",
                "java.util.Timer",
                "java.util.concurrent.Executors",
                "java.util.concurrent.ForkJoinPool")
            .contains(name)
        || name.startsWith("java.lang.Thread$")
        || name.endsWith("ThreadPoolExecutor");
  }

  private static boolean isOfTheMachine(JavaAccess<?> access) {
    String owner = access.getTargetOwner().getName();
    String name = access.getTarget().getName();
    boolean hasNoArguments =
        access.getTarget() instanceof AccessTarget.CodeUnitAccessTarget unit
            && unit.getRawParameterTypes().isEmpty();
    return switch (owner) {
      case "java.lang.System" -> name.equals("currentTimeMillis") || name.equals("nanoTime");
      case "java.time.Clock", "java.time.InstantSource" -> name.startsWith("system");
      case "java.time.Instant",
          "java.time.LocalDate",
          "java.time.LocalDateTime",
          "java.time.ZonedDateTime",
          "java.time.OffsetDateTime" ->
          name.equals("now");
      case "java.lang.Math" -> name.equals("random");
      case "java.util.UUID" -> name.equals("randomUUID");
      case "java.util.concurrent.ThreadLocalRandom", "java.security.SecureRandom" -> true;
      case "java.util.Random", "java.util.SplittableRandom", "org.bson.types.ObjectId" ->
          name.equals("<init>") && hasNoArguments;
      case "java.util.concurrent.TimeUnit" -> name.equals("sleep");
      case "java.util.concurrent.locks.LockSupport" -> name.startsWith("park");
      default -> false;
    };
  }

  static String packages(String module) {
    return ROOT + module + "..";
  }
}
