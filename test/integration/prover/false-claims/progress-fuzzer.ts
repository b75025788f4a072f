/** Asks the induction for temporal properties, and for the absence of deadlocks, where `check` refutes them at some size. */
import { callerOf } from "../../../../src/api/caller.ts";
import { libraryEnvironment } from "../../../../src/api/environment.ts";
import { jobOf } from "../../../../src/api/model-file.ts";
import { positionAt } from "../../../../src/base/source/index.ts";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { checkJob, defaultRequest } from "../../../../src/checker/driver/index.ts";
import type { ProofJob } from "../../../../src/prover/index.ts";
import { Instances, isProgress } from "../../../../src/prover/induction/index.ts";
import { sideOf } from "../support.ts";
import { product, proofJobOf, provedAmong } from "./fuzzer.ts";

/** Numbers of nodes, and capacities. */
const sizes = [
  { N: 2, C: 1 },
  { N: 1, C: 1 },
  { N: 2, C: 2 },
  { N: 3, C: 1 },
];
const request = {
  ...defaultRequest,
  continue: true,
  audit: "off",
  symmetry: "off",
  workers: 1,
  maxStates: 5000,
} as const;

/** Those of the claims that fail at this size. A model error in a step refutes them all. */
async function refutedAt(
  set: (typeof sizes)[number],
  text: string,
  claims: readonly string[],
): Promise<readonly string[]> {
  const job = jobOf({ file: "random.spec", text }, { set, only: claims }, callerOf(refutedAt), { isSearched: true });
  // No proof claims the absence of timelocks.
  const model = { ...job.model, behaviours: { ...job.model.behaviours, timelock: undefined } };
  const { verdict } = await checkJob({ ...job, model }, request, new Supervisor(libraryEnvironment(undefined)));
  return verdict.findings.flatMap((finding) => {
    if (finding.kind !== "error") return finding.kind === "deadlock" ? "deadlock" : finding.property.name;
    const { source, start } = finding.failure.span;
    return /^property (\w+)/.exec(text.split("\n")[positionAt(source, start).line - 1]!)?.[1] ?? claims;
  });
}

/** Those of the claims that fail at some size that the proof covers. */
async function refutedAmong(claims: readonly string[], text: string, { model }: ProofJob): Promise<readonly string[]> {
  const isArbitrary = new Instances(model).defaults.has("N");
  let open = claims;
  for (const size of sizes) {
    if (open.length === 0 || (size.N !== 2 && !isArbitrary) || (size.C > 1 && model.networks.length === 0)) continue;
    const refuted = await refutedAt(size, text, open);
    open = open.filter((name) => !refuted.includes(name));
  }
  return claims.filter((name) => !open.includes(name));
}

/**
 * Returns the false claims of the flawed side that were asked for, and those of them that were proved. It prefers near
 * misses: claims that hold at the first size without the flaw.
 */
export async function examineFlawed(
  text: string,
  tools = product,
): Promise<Record<"asked" | "nearMisses" | "proved", readonly string[]>> {
  const flawed = sideOf(text, false);
  const job = proofJobOf(flawed, tools);
  const claims = job.requested.filter(isProgress).map(({ name }) => name);
  const refuted = await refutedAmong(claims, flawed, job);
  if (refuted.length === 0) return { asked: [], nearMisses: [], proved: [] };
  const falseAnyway = await refutedAt(sizes[0]!, sideOf(text, true), refuted);
  // One property is enough, and the last has the deepest formula.
  const properties = refuted.filter((name) => name !== "deadlock");
  const property = properties.findLast((name) => !falseAnyway.includes(name)) ?? properties.at(-1);
  const asked = refuted.filter((name) => name === property || name === "deadlock");
  return {
    asked,
    nearMisses: asked.filter((name) => !falseAnyway.includes(name)),
    proved: await provedAmong(asked, job, tools),
  };
}

/** Returns those of the claims that are proved without the flaw, and those of them that are false. */
export async function examineSound(
  text: string,
  claims: readonly string[],
): Promise<Record<"proved" | "refuted", readonly string[]>> {
  const sound = sideOf(text, true);
  const job = proofJobOf(sound, product);
  const proved = await provedAmong(claims, job, product);
  return { proved, refuted: await refutedAmong(proved, sound, job) };
}
