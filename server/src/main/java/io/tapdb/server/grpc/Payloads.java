// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.MalformedJson;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.proto.v1.RunReply;
import io.tapdb.proto.v1.RunRequest;
import io.tapdb.replica.port.Limits;
import io.tapdb.server.port.MessageBytes;

/**
 * Converts commands and replies between messages and BSON, in both forms of the protocol: BSON and
 * JSON.
 */
final class Payloads {
  private Payloads() {}

  /** Whether the reply has to be JSON, because the request was. */
  static boolean isJson(RunRequest request) {
    return request.getPayloadCase() == RunRequest.PayloadCase.JSON;
  }

  /** Length of the request's JSON; 0 if it is BSON. */
  static int jsonLength(RunRequest request) {
    return isJson(request)
        ? LargeBuffers.take(request.getSerializedSize(), request::getJsonBytes).size()
        : 0;
  }

  /** About the number of array elements in the request's JSON: values without a name. */
  static int elements(RunRequest request) {
    String json = LargeBuffers.take(request.getSerializedSize(), request::getJson);
    int count = 0;
    boolean inString = false;
    for (int at = 0; at < json.length(); at++) {
      switch (json.charAt(at)) {
        case '\\' -> at++;
        case '"' -> inString = !inString;
        case ',' -> count += inString ? 0 : 1;
        case ':' -> count -= inString ? 0 : 1;
        default -> {}
      }
    }
    return count;
  }

  /**
   * The command's BSON; whether it is well-formed is checked later.
   *
   * @throws TapdbException if there is no command, or its JSON cannot be parsed
   */
  static byte[] command(RunRequest request, Limits limits) {
    return switch (request.getPayloadCase()) {
      case BSON -> MessageBytes.unwrap(request.getBson());
      case JSON -> parse(request.getJson(), limits.messageBytes());
      case PAYLOAD_NOT_SET ->
          throw new TapdbException(
              ErrorCode.FAILED_TO_PARSE,
              request == LenientRequests.MALFORMED_RUN
                  ? LenientRequests.MALFORMED
                  : "the request has no command: set 'bson' or 'json' of RunRequest");
    };
  }

  private static byte[] parse(String json, int maxBytes) {
    try {
      return Json.parse(json, maxBytes).toByteArray();
    } catch (MalformedJson malformed) {
      ErrorCode code =
          switch (malformed.kind()) {
            case SYNTAX -> ErrorCode.FAILED_TO_PARSE;
            case TOO_DEEP -> ErrorCode.OVERFLOW;
            case TOO_LONG -> ErrorCode.BSON_OBJECT_TOO_LARGE;
          };
      throw new TapdbException(
          code, "the command is not valid Extended JSON: " + malformed.getMessage());
    }
  }

  /** A reply in the requested form; BSON is wrapped, not copied. */
  static RunReply reply(Doc document, boolean json) {
    if (json) {
      return RunReply.newBuilder().setJson(Json.write(document)).build();
    }
    return RunReply.newBuilder().setBson(MessageBytes.wrap(document)).build();
  }

  /** The reply to a request that could not be parsed. */
  static Doc refusal(TapdbException refused) {
    return new DocWriter()
        .put("ok", 0.0)
        .put("errmsg", refused.getMessage())
        .put("code", refused.code().code())
        .put("codeName", refused.code().codeName())
        .build();
  }
}
