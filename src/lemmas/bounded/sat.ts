/** Asks Z3 whether some wires of a circuit can be on together. The session keeps the gates, and what it has learned. */
import { SolverError, type SolverSession } from "../../prover/index.ts";
import type { Budget } from "../budget/index.ts";
import type { Circuit, Wire } from "./circuit.ts";

export type Answer =
  /** Some of the wires, which cannot be on together. */
  | { readonly core: ReadonlySet<Wire> }
  /** The nodes of the inputs that are on. Most of those that do not matter are off. */
  | { readonly inputs: readonly number[] };

const opening = (seed: number) =>
  `(set-option :produce-unsat-cores true)(set-option :auto_config false)(set-option :smt.relevancy 0)(set-option :smt.phase_selection 0)(set-option :smt.random_seed ${seed})${process.env.SATOPT ?? ""}(define-fun n0 () Bool false)`;

const textOf = (wire: Wire): string => (wire & 1 ? `(not n${wire >> 1})` : `n${wire >> 1}`);

export const TIMES: Record<string, number> = {};

export class Sat {
  readonly #circuit: Circuit;
  readonly #session: SolverSession;
  readonly #budget: Budget;
  readonly #sent = new Set<number>([0]);
  readonly #inputs: number[] = [];
  /** The wires that have a constant which implies them. Only constants can be assumed. */
  readonly #switched = new Set<Wire>();
  #pending: string[];
  #units = 0;

  constructor(circuit: Circuit, session: SolverSession, seed: number, budget: Budget) {
    this.#circuit = circuit;
    this.#session = session;
    this.#budget = budget;
    this.#pending = [opening(Math.abs(seed) % 2 ** 31)];
  }

  /** The answer is undefined if the solver has used `maxUnits`. Without `wantsValues`, `inputs` is empty. */
  async check(wires: readonly Wire[], wantsValues: boolean, maxUnits: number): Promise<Answer | undefined> {
    for (const wire of wires) {
      if (this.#switched.has(wire)) continue;
      this.#switched.add(wire);
      this.#define(wire >> 1);
      this.#pending.push(`(declare-const s${wire} Bool)(assert (=> s${wire} ${textOf(wire)}))`);
    }
    const script = `${this.#pending.join("")}(set-option :rlimit ${maxUnits})(check-sat-assuming (${[...new Set(wires)].map((wire) => `s${wire}`).join(" ")}))(set-option :rlimit 0)(get-info :rlimit)`;
    const kind = this.#pending.length > 0 ? "new" : "old";
    this.#pending = [];
    let t = performance.now();
    const output = await this.#session.run(script);
    const [, answer, units] = /^(sat|unsat|unknown)\s+\(:rlimit (\d+)\)/.exec(output) ?? [];
    TIMES[kind + answer] = (TIMES[kind + answer] ?? 0) + (performance.now() - t) / 1000;
    TIMES[`${kind + answer}#`] = (TIMES[`${kind + answer}#`] ?? 0) + 1;
    if (!answer) throw new SolverError(output.trim().split("\n")[0] || "no answer");
    this.#budget.spend("query", 1);
    this.#budget.spend("query unit", Math.max(0, Number(units) - this.#units));
    this.#units = Number(units);
    await this.#budget.check();
    if (answer === "unknown") return undefined;
    const numbersIn = async (command: string, pattern: RegExp) =>
      [...(await this.#session.run(command)).matchAll(pattern)].map(([, number]) => Number(number));
    if (answer === "unsat") return { core: new Set(await numbersIn("(get-unsat-core)", /s(\d+)/g)) };
    if (wantsValues) this.#budget.spend("input", this.#inputs.length);
    const names = this.#inputs.map((node) => `n${node}`).join(" ");
    t = performance.now();
    const inputs = wantsValues && names ? await numbersIn(`(get-value (${names}))`, /\(n(\d+) true\)/g) : [];
    TIMES.values = (TIMES.values ?? 0) + (performance.now() - t) / 1000;
    return { inputs };
  }

  #define(node: number): void {
    if (this.#sent.has(node)) return;
    this.#sent.add(node);
    const parts = this.#circuit.nodes[node];
    for (const part of parts ?? []) this.#define(part >> 1);
    if (!parts) this.#inputs.push(node);
    this.#pending.push(
      parts ? `(define-fun n${node} () Bool (and ${parts.map(textOf).join(" ")}))` : `(declare-const n${node} Bool)`,
    );
  }
}
