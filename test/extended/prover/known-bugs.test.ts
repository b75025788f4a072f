/**
 * The induction alone, without any search, must not prove the property that a known bug violates. If the bug's base has a
 * bundled safety proof, the bug gets all its lemmas.
 */
import { basename } from "node:path";
import { expect, it } from "vitest";
import { configurationsOf, textUnitOf } from "../../e2e/models/model.ts";
import { closeSolverAfterAll, induceAlone, proofJob } from "../../integration/prover/support.ts";
import { edited, isProgressProof, specsIn, textOf } from "./support.ts";

closeSolverAfterAll();

const baseOf = (path: string) => textUnitOf(path).variant?.base.text;

const bugs = specsIn("models/known-bugs").flatMap((path) =>
  configurationsOf(path).flatMap(({ name, outcomes, checks = [] }) =>
    outcomes.some(({ kind }) => kind === "violates") ? checks.map((claim) => [path, name, claim] as const) : [],
  ),
);

function jobOf(path: string, config: string, claim: string) {
  const proof = specsIn("models/proofs").find((one) => !isProgressProof(one) && baseOf(one) === baseOf(path));
  if (!proof) return proofJob(path, { config, only: [claim] });
  const text = edited(textOf(proof), [` from ${baseOf(path)}\n`, ` from ${textUnitOf(path).name.text}\n`]);
  const texts = { [proof]: `use "../known-bugs/${basename(path)}"\n${text}` };
  return proofJob(proof, { texts, only: [claim] });
}

it.each(bugs)("%s (%s): %s is not proved", async (path, config, claim) => {
  const job = jobOf(path, config, claim);
  const statuses = await induceAlone(job);
  expect(job.requested).toHaveLength(1);
  expect(["unknown", "depends", "unsupported"]).toContain(statuses[job.requested[0]!.name]);
});
