/** Asks Z3 whether some wires of a circuit can be on together. The session keeps the gates, and what it has learned. */
import { SolverError, type SolverSession } from "../../prover/index.ts";
import type { Budget } from "../budget/index.ts";
import type { Circuit, Wire } from "./circuit.ts";

export type Answer =
  /** Some of the wires, which cannot be on together. */
  | { readonly core: ReadonlySet<Wire> }
  /** The nodes of the inputs that are on. Most of those that do not matter are off. */
  | { readonly inputs: readonly number[] };

/** Z3's SMT core is several times faster on these queries than its SAT core. It tries `false` first. */
const optionsFor = (seed: number): string =>
  `(set-option :auto_config false)(set-option :smt.relevancy 0)(set-option :smt.phase_selection 0)(set-option :smt.random_seed ${Math.abs(seed) % 2 ** 31})`;

const textOf = (wire: Wire): string => (wire & 1 ? `(not n${wire >> 1})` : `n${wire >> 1}`);

export class Sat {
  readonly #circuit: Circuit;
  readonly #session: SolverSession;
  readonly #budget: Budget;
  readonly #sent = new Set<number>([0]);
  readonly #inputs: number[] = [];
  /** The wires that have a constant which implies them. Only constants can be assumed. */
  readonly #switched = new Set<Wire>();
  /** Each script repeats them, because options are global in Z3, and a proof may have changed them. */
  readonly #options: string;
  readonly #pending = ["(set-option :produce-unsat-cores true)(define-fun n0 () Bool false)"];
  #units = 0;

  constructor(circuit: Circuit, session: SolverSession, seed: number, budget: Budget) {
    this.#circuit = circuit;
    this.#session = session;
    this.#budget = budget;
    this.#options = optionsFor(seed);
  }

  /** The answer is undefined if the solver has used `maxUnits`. Without `wantsValues`, `inputs` is empty. */
  async check(wires: readonly Wire[], wantsValues: boolean, maxUnits: number): Promise<Answer | undefined> {
    for (const wire of wires) {
      if (this.#switched.has(wire)) continue;
      this.#switched.add(wire);
      this.#define(wire >> 1);
      this.#pending.push(`(declare-const s${wire} Bool)(assert (=> s${wire} ${textOf(wire)}))`);
    }
    const switches = [...new Set(wires)].map((wire) => `s${wire}`).join(" ");
    const query = `(set-option :rlimit ${maxUnits})(check-sat-assuming (${switches}))(set-option :rlimit 0)`;
    const output = await this.#session.run(
      `${this.#options}${this.#pending.splice(0).join("")}${query}(get-info :rlimit)`,
    );
    const [, answer, units] = /^(sat|unsat|unknown)\s+\(:rlimit (\d+)\)/.exec(output) ?? [];
    if (!answer) throw new SolverError(output.trim().split("\n")[0] || "no answer");
    this.#budget.spend("query", 1);
    this.#budget.spend("query unit", Math.max(0, Number(units) - this.#units));
    this.#units = Number(units);
    await this.#budget.check();
    if (answer === "unknown") return undefined;
    const numbersIn = async (command: string, pattern: RegExp) =>
      [...(await this.#session.run(command)).matchAll(pattern)].map(([, number]) => Number(number));
    if (answer === "unsat") return { core: new Set(await numbersIn("(get-unsat-core)", /s(\d+)/g)) };
    if (!wantsValues || this.#inputs.length === 0) return { inputs: [] };
    this.#budget.spend("input", this.#inputs.length);
    const names = this.#inputs.map((node) => `n${node}`).join(" ");
    return { inputs: await numbersIn(`(get-value (${names}))`, /\(n(\d+) true\)/g) };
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
