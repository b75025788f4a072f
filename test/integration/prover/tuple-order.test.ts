/** Tests that the prover compares tuples lexicographically, for all sizes. */
import { expect, it } from "vitest";
import { closeSolverAfterAll, induceAlone, proofJob } from "./support.ts";

closeSolverAfterAll();

const model = `model M
  param Max = 2
  type Level = level[0..1] ordered
  process P as p[1..2] {
    shared stamp: (0..Max, (Level, 0..Max)) = (0, (level0, 0))
    action move(t in 0..Max, l in Level, v in 0..Max) when (t, (l, v)) > stamp { stamp := (t, (l, v)) }
  }
  step invariant Grows: forall q in P: q.stamp >= old(q.stamp)
  step invariant TermGrows: forall q in P: q.stamp.0 >= old(q.stamp.0)
  step invariant RestGrows: forall q in P: q.stamp.1 >= old(q.stamp.1)
  terminal when True`;

it("proves the true claims about the order of tuples, and not the false one", async () => {
  expect(await induceAlone(proofJob(model))).toMatchObject({
    Grows: "proved",
    TermGrows: "proved",
    RestGrows: "unknown",
  });
});
