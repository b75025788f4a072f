/**
 * Records what a computation reads of a model state, as the union of the read sets of the actions and expressions that
 * it passes to the interpreter. That is usually far less than what all of a node's actions read. The computation is
 * deterministic, so in any state that agrees on these parts it passes the same code and has the same result.
 */
import type { Machine } from "../../../checker/interpreter/index.ts";
import type { Model } from "../../../language/ir/index.ts";
import { isLimitedPerChannel, type ReadAnalysis, type Reads, readAnalysisOf } from "./read-set.ts";

export class ReadRecorder {
  readonly #analysis: ReadAnalysis;
  #reads: Reads = 0n;

  constructor(model: Model) {
    this.#analysis = readAnalysisOf(model);
  }

  /** Runs a computation, and returns its result with what it read. Calls may be nested. */
  record<Result>(compute: () => Result): { readonly result: Result; readonly reads: Reads } {
    const outer = this.#reads;
    this.#reads = 0n;
    try {
      const result = compute();
      return { result, reads: this.#reads };
    } finally {
      this.#reads |= outer;
    }
  }

  /** Runs a computation on which the result of the enclosing one does not depend. */
  aside<Result>(compute: () => Result): Result {
    const outer = this.#reads;
    const result = compute();
    this.#reads = outer;
    return result;
  }

  /** Adds the reads of a computation whose result is taken from a cache. */
  add(reads: Reads): void {
    this.#reads |= reads;
  }

  /** Returns a machine that reports to this recorder. Its model may have larger bounds than the recorder's. */
  observe(machine: Machine): Machine {
    const analysis = this.#analysis;
    const { networks } = machine.model;
    // Which channels an action sends on is known only when it runs.
    const staticReads = ~analysis.ownRoom;
    if (networks.some(isLimitedPerChannel))
      machine.watch({
        evaluated() {},
        executed() {},
        sending: (message, from, receivers) => {
          const network = networks[message.network]!;
          if (isLimitedPerChannel(network) && network.discipline !== "set")
            for (const to of receivers) this.add(analysis.room(message, from, to));
        },
      });
    /** Wraps a method of the machine. `readsOf` gets the same arguments. */
    const reading =
      <Given extends unknown[], Result>(method: (...given: Given) => Result, readsOf: (...given: Given) => Reads) =>
      (...given: Given): Result => {
        this.add(readsOf(...given));
        return method(...given);
      };
    return {
      ...machine,
      take: reading(machine.take, (_state, { action }) => analysis.ofAction(action) & staticReads),
      evaluate: reading(machine.evaluate, (formula) => analysis.ofExpression(formula)),
      value: reading(machine.value, (expression) => analysis.ofExpression(expression)),
      items: reading(machine.items, (domain) => analysis.ofExpression(domain)),
      expand: reading(machine.expand, () => analysis.total),
      blocked: reading(machine.blocked, () => analysis.total),
      property: reading(machine.property, () => analysis.total),
    };
  }
}
