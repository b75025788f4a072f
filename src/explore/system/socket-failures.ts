/**
 * The ways in which a connection to a database server can fail, besides a reset and a refusal.
 *
 * A connection that breaks in its handshake is accepted, and gets no answer. Its end is a later `disconnect` move.
 */

import { cached } from "../../base/support/index.ts";
import type { WireProtocol } from "../databases/index.ts";
import { type ConnectionAnswer, connectionClosed, decode, encode, type HandshakeFailure } from "../runtime/index.ts";
import type { Answer } from "../stores/index.ts";
import type { Ending } from "./moves.ts";
import type { NumberedAnswer, PendingCall } from "./pending-calls.ts";

export class SocketFailures {
  readonly #protocols: readonly (WireProtocol | undefined)[];
  readonly #answerOf: (answer: Answer) => NumberedAnswer;
  readonly #splits = new Map<NumberedAnswer, readonly Ending[]>();

  /** `protocols` has an item for each store. */
  constructor(protocols: readonly (WireProtocol | undefined)[], answerOf: (answer: Answer) => NumberedAnswer) {
    this.#protocols = protocols;
    this.#answerOf = answerOf;
  }

  /** The ways in which the fault `fail` ends a request: the stream ends before its answer, or within it. */
  injected({ target, answer }: PendingCall): readonly Ending[] {
    const closed = this.#closed(" closed");
    if (!answer) return [closed];
    return cached(this.#splits, answer, () => {
      const received = this.#protocols[target]!.firstPartOf((decode(answer.value) as ConnectionAnswer)[0]);
      return received
        ? [closed, { ...this.#closed(" closed within the answer", { received }), isSplit: true }]
        : [closed];
    });
  }

  /** The ways in which the fault `fail` ends an attempt to connect. */
  injectedInHandshake(): readonly Ending[] {
    return [this.#handshake("reset"), this.#handshake("closed")];
  }

  /** The ways in which a server that is down turns away an attempt to connect, after accepting it. */
  inOutage({ target, damage }: PendingCall): readonly Ending[] {
    if (this.#protocols[target]!.rejectsInRestart)
      return (["closed", "stopping", "starting"] as const).map((failure) => this.#handshake(failure));
    // Redis stops listening before it ends its sessions, so it accepts only the attempts that the outage has interrupted.
    return damage ? [this.#handshake("closed")] : [];
  }

  #closed(suffix: string, fields = {}): Ending {
    const value = encode(Object.assign(connectionClosed(), fields));
    return { suffix, answer: this.#answerOf({ ok: false, value }), isClose: true };
  }

  #handshake(handshake: HandshakeFailure): Ending {
    const answer = this.#answerOf({ ok: true, value: encode(handshake) });
    return {
      suffix: ` ${handshake} in the handshake`,
      answer,
      handshake,
      isClose: handshake !== "reset",
    };
  }
}
