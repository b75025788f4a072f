/** What a partition does: each side takes the other for failed, and ends the transaction by itself. */
import { lockstep, simulate } from "lockstep";
import { expect, it } from "vitest";
import threePhaseCommit from "./index.ts";

const partitioned = { ...threePhaseCommit, config: "partitioned" };

it("commits on one side of a partition, and aborts on the other", async () => {
  await expect(simulate(partitioned, { seeds: 1000 })).rejects.toThrow(/has\s+committed,\s+and\s+s\d\s+has\s+aborted/);
});

it("does only what its model can even then: the protocol is to blame", async () => {
  const { goal: _, ...safety } = partitioned;
  await lockstep({ ...safety, set: { Sites: 2 } });
});
