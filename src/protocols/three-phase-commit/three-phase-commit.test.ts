/**
 * Tests 3PC under a partition, where each side assumes that the other has failed and finishes the transaction on its
 * own.
 */
import { lockstep, simulate } from "lockstep";
import { expect, it } from "vitest";
import threePhaseCommit from "./index.ts";

const partitioned = { ...threePhaseCommit, config: "partitioned" };

it("commits on one side of a partition and aborts on the other", async () => {
  await expect(simulate(partitioned, { seeds: 1000 })).rejects.toThrow(/has\s+committed,\s+but\s+s\d\s+has\s+aborted/);
});

it("still conforms to its model under a partition, so the flaw is in the protocol", async () => {
  const { goal: _, ...safety } = partitioned;
  // The code sends Align only to the sites that it takes to be up, and a backup of two sites knows of none.
  const accept = [...(safety.accept ?? []), "never-exercised on Align", "never-exercised on Aligned"];
  await lockstep({ ...safety, set: { Sites: 2 }, searches: undefined, unchecked: "all", accept });
});
