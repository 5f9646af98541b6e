// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.Set;
import java.util.TreeSet;

/** The public classes of the embedded library, and their members with the types of each. */
final class EmbeddedNames {
  private static final Set<String> PACKAGES =
      Set.of("io.tapdb.embedded", "io.tapdb.embedded.junit");

  private EmbeddedNames() {}

  static Set<String> today() {
    Set<String> names = new TreeSet<>();
    for (JavaClass type : new ClassFileImporter().importPackages(PACKAGES)) {
      if (PACKAGES.contains(type.getPackageName())
          && type.getModifiers().contains(JavaModifier.PUBLIC)) {
        names.add(type.getName());
        type.getMembers().stream()
            .filter(member -> member.getModifiers().contains(JavaModifier.PUBLIC))
            .map(member -> type.getName() + " " + member.getName() + " " + member.getDescriptor())
            .forEach(names::add);
      }
    }
    return names;
  }
}
