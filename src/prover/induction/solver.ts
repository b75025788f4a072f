/**
 * Writes the scripts for Z3, and reads its answers. A query is limited by resource units instead of time, so it has the
 * same answer on every machine.
 */
import { smtlibOf, type Term } from "../logic/index.ts";
import { type InductionEnvironment, type InductionRequest, QueryCutShort, SolverError } from "./result.ts";

export type Answer = "sat" | "unsat" | "unknown";

export interface Effort {
  /** In Z3's resource units. A million take about a second. */
  readonly units: number;
  /** Which of the random seeds to use. */
  readonly round: number;
  /**
   * How Z3 instantiates quantifiers. With `triggers` alone, it soon runs out of instances if there is no proof. With
   * `models`, it also guesses them from candidate models (MBQI), which finds more proofs but often uses the whole limit.
   */
  readonly instances: "triggers" | "models";
  /** Whether the limit stays the same if the user asks for more effort. */
  readonly isCapped?: boolean;
}

/** Z3's automatic configuration would turn MBQI on again. The order of case splits is the one that Dafny uses. */
const triggersOnly = "(set-option :auto_config false)(set-option :smt.mbqi false)(set-option :smt.case_split 3)";

/** A long query gets at least this many units for its length, because reading it already takes some. */
const unitsPerCharacter = 10;
const maxUnitsForLength = 20_000_000;

/** A script that any solver can run. */
export const standardScript = (assertions: readonly Term[]): string =>
  `(set-logic ALL)\n${smtlibOf(assertions)}\n(check-sat)\n`;

const usedUnits = /\(:rlimit (\d+)\)\s*$/;

/** The resource units that a query has used, according to its output. */
export const unitsIn = (output: string): number => Number(usedUnits.exec(output)?.[1] ?? 0);

export class Solver {
  /** For each query that was cut short, the limit that did it. Its answer is `unknown`. */
  readonly cuts: QueryCutShort["limit"][] = [];
  readonly #solve: InductionEnvironment["solve"];
  readonly #request: Pick<InductionRequest, "seed" | "effort">;

  constructor(solve: InductionEnvironment["solve"], request: Pick<InductionRequest, "seed" | "effort">) {
    this.#solve = (script) =>
      solve(script).catch((error) => {
        if (!(error instanceof QueryCutShort)) throw error;
        this.cuts.push(error.limit);
        return "unknown";
      });
    this.#request = request;
  }

  /** Z3 skips a command that it cannot read, and still answers. So anything but the answer is an error. */
  async check(assertions: readonly Term[], effort: Effort): Promise<Answer> {
    const script = `${this.#script(smtlibOf(assertions), effort)}(get-info :rlimit)`;
    const output = (await this.#solve(script)).replace(usedUnits, "").trim();
    if (output === "sat" || output === "unsat" || output === "unknown") return output;
    throw new SolverError(output.split("\n").find((line) => line.includes("(error")) ?? (output || "no answer"));
  }

  /** The values of `observed` in a model of the assertions, or in a candidate for one. They are only a hint. */
  async valuesOf(
    assertions: readonly Term[],
    observed: readonly Term[],
    effort: Effort,
  ): Promise<readonly (number | boolean)[] | undefined> {
    if (observed.length === 0) return (await this.check(assertions, effort)) === "unsat" ? undefined : [];
    const names = observed.map((_, at) => `value.${at}`).join(" ");
    const output = await this.#solve(`${this.#script(smtlibOf(assertions, observed), effort)}(get-value (${names}))`);
    const values = [...output.matchAll(/\(value\.\d+\s+(true|false|\d+|\(- \d+\))\)/g)].map(([, text]) =>
      text === "true" || text === "false" ? text === "true" : Number(text!.replace(/[() ]/g, "")),
    );
    return values.length === observed.length ? values : undefined;
  }

  /** The indices of few `optional` formulas that contradict the assertions. They are only a hint. */
  async coreOf(
    assertions: readonly Term[],
    optional: readonly Term[],
    effort: Effort,
  ): Promise<readonly number[] | undefined> {
    const options = "(set-option :produce-unsat-cores true)(set-option :smt.core.minimize true)";
    const command = `(check-sat-assuming (${optional.map((_, at) => `value.${at}`).join(" ")}))`;
    const output = await this.#solve(
      `${options}${this.#script(smtlibOf(assertions, optional), effort, command)}(get-unsat-core)`,
    );
    return /^unsat\s/.test(output) ? [...output.matchAll(/value\.(\d+)/g)].map(([, at]) => Number(at)) : undefined;
  }

  #script(body: string, { units, round, instances, isCapped }: Effort, command = "(check-sat)"): string {
    const { seed } = this.#request;
    const effort = isCapped ? Math.min(1, this.#request.effort) : this.#request.effort;
    const forLength = Math.min(maxUnitsForLength, unitsPerCharacter * body.length);
    return [
      `(set-option :smt.random_seed ${(Math.abs(seed) * 16 + round) % 2 ** 31})`,
      instances === "triggers" ? triggersOnly : "",
      body,
      `(set-option :rlimit ${Math.min(2 ** 31, Math.ceil(Math.max(units, forLength) * effort))})`,
      command,
      "(set-option :rlimit 0)",
    ].join("\n");
  }
}
