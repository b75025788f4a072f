/** Tests models whose states are small, but whose intermediate values have very large types. */
import { expect, it } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { verdictKind } from "../../../../src/checker/counterexample/index.ts";
import { checkJob, defaultRequest } from "../../../../src/checker/driver/index.ts";
import { jobIn } from "../../../fuzz/soundness/examine.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

async function check(claims: string) {
  const job = jobIn(`model M state x: 0..2 = 0 action rise when x < 2 { x += 1 } ${claims}`, "M");
  const { verdict } = await checkJob(job, { ...defaultRequest, workers: 1 }, new Supervisor(createFakeHost(new Map())));
  return { kind: verdictKind(verdict), fallback: verdict.fallback };
}

// In 32 bits, the first size would be negative and the second too small.
it.each([3000, 5400])("the interpreter takes over if recursion needs frames for %i rows", async (rows) => {
  const result = await check(`type Grid = Seq<Seq<0..2, 1000>, ${rows}>
    define grid(n: 0..2): Grid = if n = 0 then [[x]] else grid(n - 1)
    invariant Low: grid(x)[1][1] < 2`);
  expect(result).toEqual({ kind: "violated", fallback: "allocation" });
});

it("a set comprehension does not reserve room for every value of a large type", async () => {
  const result = await check(`state log: Seq<0..9, 600> = []
    define same(s: Set<0..99999999, 2>) = s
    invariant Low: len({ one for one in [log for i in same({x})] }) + x < 3`);
  expect(result).toEqual({ kind: "violated", fallback: undefined });
});

it("an accumulator does not reserve room for every value of a large type", async () => {
  const result = await check(`state ids: Set<0..4294967295, 2> = {7}
    invariant Low: len(fold(list = [id for id in ids] for i in 0..x: list)) + x < 3`);
  expect(result).toEqual({ kind: "violated", fallback: undefined });
});

it("the interpreter takes over if a step needs more locals than WebAssembly allows", async () => {
  const result = await check(`message Letter { ids: Set<0..1048575, 65> } network fifo capacity 1 overflow block
    process P as p { action post { send Letter { ids: {x} } to p } on Letter { } }
    invariant Low: x < 2`);
  expect(result).toEqual({ kind: "violated", fallback: "allocation" });
});
