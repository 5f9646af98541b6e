// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.shape;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Replaces the names in a key by their HMAC, for {@code transformIdentifiers}. Whatever is not
 * known to be a word of the query language counts as a name.
 */
public final class HashedNames {
  private static final String ALGORITHM = "HmacSHA256";
  private static final Pattern TYPE = Pattern.compile("\\?[a-zA-Z]+(<(\\?[a-zA-Z]+)?>)?|\\[]");
  private static final Set<String> VARIABLES =
      words("CLUSTER_TIME CURRENT DESCEND IDX KEEP NOW PRUNE REMOVE ROOT SEARCH_META USER_ROLES");

  /** The fields that have no names in them. */
  private static final Set<String> KEPT =
      words(
          """
          $meta $readPreference apiVersion client collation collectionType command cursor
          readConcern whenNotMatched
          """);

  /** The fields whose text names a database, a collection or an index, and is no path. */
  private static final Set<String> WHOLE = words("$hint $merge $out $unionWith coll db from into");

  /** The fields whose own fields are options. */
  private static final Set<String> WITH_OPTIONS =
      words(
          """
          $bottom $bottomN $bucket $bucketAuto $changeStream $collStats $cond $convert $currentOp
          $dateAdd $dateDiff $dateFromParts $dateFromString $dateSubtract $dateToParts
          $dateToString $dateTrunc $densify $fill $filter $firstN $geoNear $getField $graphLookup
          $lastN $let $lookup $ltrim $map $maxN $merge $minN $out $queryStats $reduce $regexFind
          $regexFindAll $regexMatch $replaceAll $replaceOne $replaceRoot $rtrim $sample $setField
          $setWindowFields $sortArray $switch $top $topN $trim $unionWith $unwind $zip branches
          $deserializeEJSON $hash $hexHash $minMaxScaler $rankFusion $score $scoreFusion
          $serializeEJSON cmdNs from into otherNss queryShape range
          """);

  private final Mac mac;

  public HashedNames(byte[] secret) {
    try {
      mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret, ALGORITHM));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, impossible);
    }
  }

  private static Set<String> words(String text) {
    return Pattern.compile("\\s+").splitAsStream(text).collect(Collectors.toUnmodifiableSet());
  }

  /** A key without its names. */
  public Doc in(Doc key) {
    DocWriter hashed = new DocWriter(2 * key.length());
    fields("queryShape", key, hashed);
    return hashed.build();
  }

  /** Writes the fields of a document, which is the value of a word or, if that is empty, a name. */
  private void fields(String word, Doc document, DocWriter into) {
    FieldCursor field = document.fields();
    while (field.next()) {
      String name = field.name();
      boolean isWord =
          WITH_OPTIONS.contains(word)
              || (field.nameStartsWith('$') && name.indexOf('.') < 0)
              || (word.equals("$group") && name.equals("_id"));
      value(isWord ? name : "", isWord ? name : path(name), field.value(), into);
    }
  }

  private void value(String word, String name, Value value, DocWriter into) {
    if (hasNoNames(word, value)) {
      into.put(name, value);
    } else if (value.isDocument()) {
      fields(word, value.doc(), into.open(name));
      into.close();
    } else if (value.isArray()) {
      into.openArray(name);
      FieldCursor element = value.doc().fields();
      while (element.next()) {
        value(word.startsWith("$") ? "" : word, element.name(), element.value(), into);
      }
      into.close();
    } else if (value.isString()) {
      into.put(name, WHOLE.contains(word) ? hash(value.string()) : text(value.string()));
    } else {
      into.put(name, value);
    }
  }

  private static boolean hasNoNames(String word, Value value) {
    return switch (word) {
      case "whenMatched" -> value.isString();
      // the operator of a filter, and not that of an expression
      case "$type" ->
          value.isArray() && value.doc().values().stream().allMatch(HashedNames::isType);
      default -> KEPT.contains(word);
    };
  }

  private static boolean isType(Value value) {
    return value.isNumber() || (value.isString() && !value.string().startsWith("$"));
  }

  private String text(String text) {
    if (text.startsWith("$$")) {
      int dot = text.indexOf('.');
      String variable = text.substring(2, dot < 0 ? text.length() : dot);
      return "$$"
          + (VARIABLES.contains(variable) ? variable : hash(variable))
          + (dot < 0 ? "" : "." + path(text.substring(dot + 1)));
    }
    if (text.startsWith("$")) {
      return "$" + path(text.substring(1));
    }
    return TYPE.matcher(text).matches() ? text : path(text);
  }

  private String path(String path) {
    return FieldPath.of(path).parts().stream().map(this::hash).collect(Collectors.joining("."));
  }

  private String hash(String name) {
    return Base64.getEncoder().encodeToString(mac.doFinal(name.getBytes(StandardCharsets.UTF_8)));
  }
}
