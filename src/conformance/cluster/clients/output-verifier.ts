/** The shell command `verify`, which evaluates a definition's `output` checks on the states of the running nodes. */
import { setTimeout as sleep } from "node:timers/promises";
import { notCheckedText } from "../../../base/support/index.ts";
import { clientMessageOf, outputViolationOf, type Protocol } from "../../protocol/definition/index.ts";
import { type Outgoing, stateOfText, wrapThrown } from "../../protocol/runtime/index.ts";
import type { System } from "../node/system.ts";
import type { NodeControl } from "./node-control.ts";
import type { Feedback } from "./shell.ts";

/** Beyond this number of messages, the checks get only the first ones. */
const maxMessages = 200_000;
/** In milliseconds. */
const pollInterval = 250;

export class OutputVerifier {
  readonly #protocol: Protocol;
  readonly #system: System;
  readonly #messages = { requests: [] as object[], responses: [] as object[] };
  readonly #isNew: boolean;
  #hasAllMessages: boolean;

  /** `isNew` says that the nodes have no past, and `isPrivate` that they have no other clients. */
  constructor(protocol: Protocol, system: System, isNew: boolean, isPrivate: boolean) {
    this.#protocol = protocol;
    this.#system = system;
    this.#isNew = isNew;
    this.#hasAllMessages = isNew && isPrivate;
  }

  record(list: "requests" | "responses", outgoing: Outgoing): void {
    const { requests, responses } = this.#messages;
    if (requests.length + responses.length < maxMessages) this.#messages[list].push(clientMessageOf(outgoing));
    else this.#hasAllMessages = false;
  }

  /**
   * Waits up to `timeout` milliseconds for the workload's clients and the goal. Throws `ImplementationError` if a
   * function of the definition throws.
   */
  async verify(control: NodeControl, timeout: number, isWorking: () => boolean): Promise<Feedback> {
    for (const end = performance.now() + timeout; ; await sleep(pollInterval, undefined, { ref: false })) {
      const states = isWorking() ? "the workload is still running" : await this.#states(control);
      const missing = typeof states === "string" ? states : this.#missing(states);
      if (missing === undefined) return this.#check(states as ReadonlyMap<string, unknown>);
      if (performance.now() > end)
        return {
          lines: [`the final output is undecided, because the run has not finished: ${missing}`],
          unknown: true,
        };
    }
  }

  /** Returns the states of the running, non-Byzantine nodes, or why they are not available. */
  async #states(control: NodeControl): Promise<ReadonlyMap<string, unknown> | string> {
    const states = new Map<string, unknown>();
    for (const { me } of this.#system.nodes) {
      const state = await control.stateOf(me.name);
      if (state === "silent") return `${me.name} does not report its state`;
      if (state !== "down" && state.text !== undefined) states.set(me.name, stateOfText(state.text));
    }
    return states.size === 0 ? "no node is running" : states;
  }

  #missing(states: ReadonlyMap<string, unknown>): string | undefined {
    const { goal } = this.#protocol;
    if (!goal && this.#isNew && this.#messages.requests.length === 0) return "the workload has not run";
    try {
      return goal?.missing(states);
    } catch (problem) {
      throw wrapThrown("the goal", problem, "missing(…)");
    }
  }

  #check(states: ReadonlyMap<string, unknown>): Feedback {
    const parameters = this.#system.nodes[0]?.me.parameters ?? {};
    const run = { states, parameters, ...this.#messages, hasAllMessages: this.#hasAllMessages };
    const results = Object.entries(this.#protocol.output ?? {}).map(([name, check]) => ({
      name,
      why: outputViolationOf({ [name]: check }, run)?.why,
    }));
    const down = this.#system.nodes.filter(({ me, names }) => names.parts.length > 0 && !states.has(me.name));
    const lines = results.map(({ name, why }) =>
      why === undefined ? `✓ final output: ${name}` : `✗ final output: ${name}: ${why}`,
    );
    if (down.length > 0)
      lines.push(notCheckedText(`the state of ${down.map(({ me }) => me.name).join(", ")}`, "not running"));
    return {
      lines,
      isWrongOutput: results.some(({ why }) => why !== undefined),
    };
  }
}
