/** Other solvers confirm the scripts that `--smt2` writes for the bundled proofs: cvc5, or else the system's Z3. */
import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { closeSolverAfterAll, induceAlone, proofJob } from "../../integration/prover/support.ts";
import { bundledProofs } from "./support.ts";

closeSolverAfterAll();

const triggersOnly = ["auto_config=false", "smt.mbqi=false"];

/** Resource limits make the answers repeat. Z3 is sensitive to its seed, so it gets several. */
const attempts: readonly (readonly [program: string, ...options: string[]])[] = [
  ["cvc5", "--lang=smt2", "--rlimit=200000"],
  ...[0, 1, 2].flatMap((seed) =>
    [[], [...triggersOnly, "smt.case_split=3"], [...triggersOnly, "smt.qi.eager_threshold=100"]].map(
      (options) => ["z3", "-in", `rlimit=${5_000_000 * 3 ** seed}`, `smt.random_seed=${seed}`, ...options] as const,
    ),
  ),
];

/** Both solvers may answer `unknown` for these obligations, so they get only one seed. No answer may be `sat`. */
const tooHard = new Set([
  "models/proofs/pbft.spec: NewViewsKeepCommits, Replica.startView",
  "models/proofs/pbft.spec: NewViewsKeepCommits, Replica.on NewView",
]);

/** The first solver that decides the script, and its answer. */
function answerTo(input: string, isTooHard: boolean): string {
  for (const [program, ...options] of isTooHard ? attempts.slice(0, 3) : attempts) {
    const { stdout, stderr, error } = spawnSync(program, options, { input, encoding: "utf8" });
    if (error) throw new Error(`cannot run ${program}: ${error.message}`);
    if (stdout.trim() !== "unknown") return `${program}: ${stdout.trim() || stderr}`;
  }
  return "unknown";
}

describe.each(bundledProofs.map(({ path, config }) => [path, config]))("%s (%s)", (path, config) => {
  it("is confirmed by a second solver", async ({ annotate }) => {
    const scripts: (readonly [name: string, script: string])[] = [];
    const statuses = await induceAlone(proofJob(path, { config }), {
      onQuery: ({ claim, step, script }) => scripts.push([`${path}: ${claim}, ${step}`, script]),
    });
    expect(new Set(Object.values(statuses))).toEqual(new Set(["proved"]));
    const answers = scripts.map(([name, script]) => ({ name, answer: answerTo(script, tooHard.has(name)) }));
    const by = (program: string) => answers.filter(({ answer }) => answer === `${program}: unsat`).length;
    await annotate(`${answers.length} obligations: ${by("cvc5")} confirmed by cvc5, ${by("z3")} more by Z3`);
    const open = answers.filter(({ answer }) => !answer.endsWith(": unsat"));
    expect(open.filter(({ name, answer }) => answer !== "unknown" || !tooHard.has(name))).toEqual([]);
  });
});
