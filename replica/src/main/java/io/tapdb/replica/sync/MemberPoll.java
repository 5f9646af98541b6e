// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.Member;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.view.MemberView;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.SetView;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Sends one command to all other members that hold data, and gathers their answers. */
public final class MemberPoll {
  /**
   * What one member said.
   *
   * @param reply null if the command failed there, or there was no answer
   * @param error why there is no reply
   */
  public record Answer(String host, Doc reply, String error) {}

  private final Answer[] answers;
  private final Consumer<List<Answer>> done;
  private int missing;

  private MemberPoll(int members, Consumer<List<Answer>> done) {
    this.answers = new Answer[members];
    this.missing = members;
    this.done = done;
  }

  /**
   * Asks the members that are up. A removed node cannot know which those are, and asks all. The
   * answers do not wait behind data, since they often explain why those are late.
   *
   * @param done gets an answer for each other member, in the order of the configuration
   */
  public static void ask(
      Peers peers, SetView view, Doc command, long timeoutMillis, Consumer<List<Answer>> done) {
    List<Member> others =
        view.config().map(SetConfig::members).orElse(List.of()).stream()
            .filter(member -> !member.isArbiter() && member.id() != view.core().selfId())
            .toList();
    if (others.isEmpty()) {
      done.accept(List.of());
      return;
    }
    MemberPoll poll = new MemberPoll(others.size(), done);
    for (int i = 0; i < others.size(); i++) {
      Member member = others.get(i);
      Peers.ReplyListener listener = poll.listener(i, member.host());
      if (view.self().isEmpty()
          || view.core().member(member.id()).map(MemberView::isUp).orElse(false)) {
        peers.callUrgently(member.host(), command, timeoutMillis, listener);
      } else {
        listener.failed("it does not answer heartbeats");
      }
    }
  }

  private Peers.ReplyListener listener(int index, HostPort host) {
    return new Peers.ReplyListener() {
      @Override
      public void replied(Doc reply) {
        if (reply.get("ok").isNumber() && Numbers.toDouble(reply.get("ok")) == 1) {
          add(index, new Answer(host.toString(), reply.detached(), ""));
        } else {
          failed(reply.get("errmsg").isString() ? reply.get("errmsg").string() : "it refused");
        }
      }

      @Override
      public void failed(String reason) {
        add(index, new Answer(host.toString(), null, reason));
      }
    };
  }

  private void add(int index, Answer answer) {
    synchronized (this) {
      answers[index] = answer;
      if (--missing > 0) {
        return;
      }
    }
    done.accept(Arrays.asList(answers));
  }
}
