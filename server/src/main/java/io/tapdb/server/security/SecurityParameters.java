// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.parameter.Parameter;
import io.tapdb.server.config.ClusterAuthMode;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.TlsMode;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The parameters for TLS and for the logins of members and links. */
final class SecurityParameters {
  private static final Value NO_DOCUMENT = Value.of(Doc.EMPTY);

  final LinkCredentials links = new LinkCredentials();
  final Parameter<TlsMode> tlsMode;
  final Parameter<ClusterAuthMode> clusterAuthMode;
  final Parameter<Boolean> useSystemCas = Parameter.flag("tlsUseSystemCA", false, false);

  final Parameter<Long> warningDays =
      Parameter.number("tlsX509ExpirationWarningThresholdDays", 30, 0, 36_500);

  private final Parameter<OtherMembers> otherSubject =
      new Parameter<>(
          "tlsX509ClusterAuthDNOverride",
          new OtherMembers(Value.of(""), MemberRule.NONE),
          true,
          given -> otherMembers(given, SecurityParameters::bySubject),
          OtherMembers::shown);

  private final Parameter<OtherMembers> otherRule =
      new Parameter<>(
          "tlsClusterAuthX509Override",
          new OtherMembers(NO_DOCUMENT, MemberRule.NONE),
          true,
          given -> otherMembers(given, SecurityParameters::byRule),
          OtherMembers::shown);

  /** Certificates that count as those of members too, while a set changes their subjects. */
  private record OtherMembers(Value shown, MemberRule rule) {}

  SecurityParameters(SecurityOptions options) {
    tlsMode =
        new Parameter<>(
            "tlsMode", options.tlsMode(), true, this::nextTlsMode, SecurityParameters::show);
    clusterAuthMode =
        new Parameter<>(
            "clusterAuthMode",
            options.clusterAuthMode(),
            true,
            this::nextClusterAuthMode,
            SecurityParameters::show);
  }

  List<Parameter<?>> all() {
    List<Parameter<?>> all = new ArrayList<>(links.parameters());
    all.addAll(
        List.of(tlsMode, clusterAuthMode, useSystemCas, warningDays, otherSubject, otherRule));
    return all;
  }

  /** Sets those that are given at startup, and returns the others. */
  Map<String, String> takeFrom(Map<String, String> given) {
    Map<String, String> rest = new LinkedHashMap<>(given);
    for (Parameter<?> each : all()) {
      String text = rest.remove(each.name());
      if (text != null) {
        each.set(Value.of(text));
      }
    }
    return rest;
  }

  boolean isOtherMember(X509Certificate certificate) {
    return otherSubject.get().rule().matches(certificate)
        || otherRule.get().rule().matches(certificate);
  }

  private static Value show(Enum<?> mode) {
    return Value.of(mode.toString());
  }

  private TlsMode nextTlsMode(Value given) {
    return next(given, tlsMode.get(), List.of(TlsMode.ALLOW, TlsMode.PREFER, TlsMode.REQUIRE));
  }

  private ClusterAuthMode nextClusterAuthMode(Value given) {
    ClusterAuthMode next =
        next(
            given,
            clusterAuthMode.get(),
            List.of(
                ClusterAuthMode.SEND_KEY_FILE, ClusterAuthMode.SEND_X509, ClusterAuthMode.X509));
    if (next.sendsCertificate() && !tlsMode.get().opensTls()) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "can be " + next + " only with tlsMode preferTLS or requireTLS");
    }
    return next;
  }

  /** A running node goes one step at a time, so that it always gets along with the others. */
  private static <T> T next(Value given, T present, List<T> steps) {
    int at = steps.indexOf(present);
    T next = at < 0 || at == steps.size() - 1 ? present : steps.get(at + 1);
    for (T each : List.of(present, next)) {
      if (given.isString() && given.string().equals(each.toString())) {
        return each;
      }
    }
    throw new TapdbException(
        ErrorCode.BAD_VALUE,
        "cannot change from "
            + present
            + " to "
            + given
            + " without a restart; the steps of a running node are "
            + steps);
  }

  private static OtherMembers otherMembers(Value given, Function<Value, OtherMembers> parser) {
    try {
      return parser.apply(given);
    } catch (IllegalArgumentException invalid) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "is invalid: " + invalid.getMessage());
    }
  }

  private static OtherMembers bySubject(Value given) {
    if (!given.isString()) {
      throw new IllegalArgumentException("it takes a distinguished name");
    }
    String name = given.string();
    return new OtherMembers(
        Value.of(name),
        name.isEmpty() ? MemberRule.NONE : MemberRule.sameOrganisation(MemberRule.subject(name)));
  }

  private static OtherMembers byRule(Value given) {
    Doc rule = Parameter.document(given).detached();
    if (rule.isEmpty()) {
      return new OtherMembers(NO_DOCUMENT, MemberRule.NONE);
    }
    FieldCursor field = rule.fields();
    field.next();
    String name = field.name();
    Value value = field.value();
    if (field.next() || !value.isString() || !name.matches("attributes|extensionValue")) {
      throw new IllegalArgumentException("it takes {attributes: NAME} or {extensionValue: TEXT}");
    }
    return new OtherMembers(
        Value.of(rule),
        name.equals("attributes")
            ? MemberRule.withAttributes(value.string())
            : MemberRule.withExtension(value.string()));
  }
}
