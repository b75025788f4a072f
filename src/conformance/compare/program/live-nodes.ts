/**
 * Runs the nodes of a stateful program forward only, for simulation and clusters. Each node is one handle, so nothing is
 * replayed and no history is kept.
 *
 * Only a search may take several steps from one state. So a wrapper that hides the program from the search fails,
 * instead of passing with untested merges.
 */

import { canonicalText, ImplementationError, LostStateError, type Self } from "../../protocol/runtime/index.ts";
import { detailLines } from "./program-channel.ts";
import { questionText } from "./program-json.ts";
import { type Answer, errorReport, type Handle, type StatefulSession, withState } from "./session.ts";

interface RunningNode {
  readonly handle: Handle;
  /** What the node shows, which is its state for the caller. */
  readonly state: object;
  readonly text: string;
}

export class LiveNodes {
  readonly #session: StatefulSession;
  readonly #nodes = new Map<string, RunningNode>();

  constructor(session: StatefulSession) {
    this.#session = session;
  }

  recover(disk: object, me: Self): object {
    const earlier = this.#nodes.get(me.name);
    if (earlier) this.#session.drop(earlier.handle);
    const { handle, shows } = this.#ask(me, undefined, questionText(disk, true));
    this.#nodes.set(me.name, { handle, state: shows, text: stateText(shows) });
    return shows;
  }

  step(state: unknown, input: object, me: Self): readonly object[] {
    const node = this.#nodes.get(me.name);
    if (!node || !this.#session.isAlive(node.handle) || (state !== node.state && stateText(state) !== node.text))
      throw new LostStateError(
        `\`${this.#session.command}\` keeps its own state, and no longer has this one`,
        [
          "why      a process that wraps a stateful program must spread it, `{ ...program(…), step }`, and pass on",
          "         `state` and `me` unchanged; simulations that run concurrently each need their own `program(…)`",
        ],
        true,
      );
    const { handle, shows, effects } = this.#ask(me, node.handle, questionText(input, true));
    const text = stateText(shows);
    if (text === node.text) return effects;
    this.#nodes.set(me.name, { handle, state: shows, text });
    return withState(effects, shows);
  }

  dropAll(): void {
    for (const { handle } of this.#nodes.values()) this.#session.drop(handle);
    this.#nodes.clear();
    this.#session.sendDrops();
  }

  #ask(me: Self, given: Handle | undefined, event: string): Answer & { readonly handle: Handle } {
    const session = this.#session;
    try {
      const { handle, answers } = session.run({ me, handle: given, events: [event], replayed: 0, needsId: false });
      const answer = answers[0]!;
      if (!answer.error) return { ...answer, handle };
      session.drop(handle);
      const { message, details } = errorReport(session.command, answer.error);
      throw new ImplementationError(
        message,
        [...detailLines(given ? "input" : "disk", event), ...details],
        answer.error.isUncheckable,
      );
    } catch (problem) {
      this.#nodes.delete(me.name);
      throw problem instanceof ImplementationError
        ? new LostStateError(problem.message, problem.details, problem.isUncheckable)
        : problem;
    }
  }
}

const stateText = (state: unknown): string => canonicalText(state, "a state");
