/**
 * The ways in which an HTTP request can fail, besides the answer that its server gives.
 *
 * A server is down from its crash until it listens again. A request that it was serving finds its connection closed. One that
 * was on its way is refused, reset or closed, or reaches the new process. A later one is refused, or reaches the new process.
 */
import { cached } from "../../base/support/index.ts";
import {
  abandoned,
  attempt,
  bytesOf,
  type CallSite,
  connectionClosed,
  connectionRefused,
  connectionReset,
  decode,
  encode,
  type NodeState,
  replyOf,
  segmentSize,
} from "../runtime/index.ts";
import type { Answer, Request } from "../stores/index.ts";
import type { Ending } from "./moves.ts";
import type { NumberedAnswer, PendingCall, PendingCalls } from "./pending-calls.ts";

export class HttpFailures {
  /** What a request gets if the node that serves it crashes. */
  readonly closed: NumberedAnswer;
  /** The indexes of the servers for which a request has waited because of the option `refusals`. */
  readonly limited = new Set<number>();
  /** By URL, the first request that `fail` could have broken within its body, if that were longer. */
  readonly shortBodies = new Map<string, CallSite | undefined>();
  readonly #maxRefusals: number;
  readonly #reset: NumberedAnswer;
  readonly #answerOf: (answer: Answer) => NumberedAnswer;
  readonly #refusals = new Map<Request, NumberedAnswer>();
  readonly #bodySizes = new Map<NumberedAnswer, number>();

  /** A server that is down refuses up to `maxRefusals` new requests of each node. Otherwise a retry loop would never end. */
  constructor(maxRefusals: number, answerOf: (answer: Answer) => NumberedAnswer) {
    this.#maxRefusals = maxRefusals;
    this.#answerOf = answerOf;
    this.closed = this.#failure(connectionClosed());
    this.#reset = this.#failure(connectionReset());
  }

  /** The ways in which the fault `fail` ends a request. */
  injected(call: PendingCall): readonly Ending[] {
    const reset = { suffix: "", answer: this.#reset };
    const endings = [reset, { suffix: " closed", answer: this.closed, isClose: true }];
    if (this.#bodySize(call) <= segmentSize) return endings;
    const truncated = call.answer!.value;
    return [...endings, ...endings.map((one) => ({ ...one, suffix: `${one.suffix} within the body`, truncated }))];
  }

  /** Call it when `fail` ends a call of a node in this state. */
  noteFailure(call: PendingCall, { calls }: NodeState): void {
    const size = call.request.isHttp && !call.answer?.isPartial ? this.#bodySize(call) : 0;
    if (size === 0 || size > segmentSize) return;
    const [url] = decode(call.request.args) as [string];
    cached(this.shortBodies, url, () => calls.find((one) => one.call === call.call)?.site);
  }

  /** The ways in which a crash of the server ends a request, at no further cost. */
  afterCrash(call: PendingCall): readonly Ending[] {
    const isInterrupted = call.damage === "crash";
    const closed = { suffix: " closed", answer: this.closed };
    if (call.phase !== "sent") return isInterrupted ? [closed] : [];
    const refused = { suffix: " refused", answer: this.#refusalOf(call.request) };
    const reset = { suffix: " reset", answer: this.#reset };
    if (isInterrupted) return [refused, reset, closed];
    // A dying process closes its sockets one by one, so an immediate retry may still reach the listening one.
    return [
      { ...refused, refusalLimit: this.#maxRefusals },
      { ...reset, refusalLimit: Math.min(1, this.#maxRefusals) },
    ];
  }

  /** Marks the requests on their way to a server that crashes, and the responses whose later parts may not have left it. */
  interrupt(calls: PendingCalls, server: number): PendingCalls {
    return calls.map((call) => {
      const isAwaited = call.target === server && call.request.isHttp && call.call !== abandoned;
      return isAwaited && (call.phase === "sent" || call.laterAnswers?.at(-1)?.ok)
        ? { ...call, damage: "crash" }
        : call;
    });
  }

  /** Whether an ending with a `refusalLimit` is possible. `refused` is that field of the server's column. */
  mayRefuse(limit: number, caller: number, server: number, refused: readonly number[] | undefined): boolean {
    if (!refused) return false;
    const count = refused.filter((one) => one === caller).length;
    if (count === this.#maxRefusals) this.limited.add(server);
    return count < limit;
  }

  #failure(error: Error): NumberedAnswer {
    return this.#answerOf({ ok: false, value: encode(error) });
  }

  #refusalOf(request: Request): NumberedAnswer {
    return cached(this.#refusals, request, () => {
      const [url] = decode(request.args) as [string];
      return this.#failure(connectionRefused(new URL(url)));
    });
  }

  /** The number of bytes of the body that the call's next answer carries. */
  #bodySize({ answer }: PendingCall): number {
    if (!answer?.ok) return 0;
    return cached(this.#bodySizes, answer, () => {
      // A store may return a body that has no JSON form. The caller reports that when it gets the answer.
      const size = attempt(() => bytesOf(replyOf(decode(answer.value)).body).length);
      return size.ok ? size.value : 0;
    });
  }
}
