/**
 * A generated pipeline has the same verdict at the least capacity that it needs without duplicates, as in a network
 * that is never full. Its counterexample replays, and passes as a scenario. A repeated order that is broadcast beside the
 * jobs of the first needs more room, however little the duplicate takes, so such a pipeline gets that room.
 */
import { expect, it } from "vitest";
import { compareGenerated, NothingCompared } from "../../comparisons.ts";
import { createSession } from "../../e2e/docs/session.ts";
import type { Sample } from "../../sample.ts";
import { type Dice, rolled } from "../soundness/dice.ts";

function pipeline(dice: Dice) {
  const workers = dice.one([1, 1, 2]);
  const guard = dice.one(["¬seen", "True"]);
  const body = `model Pipeline
message Order from Client to Shop
message Ack from Shop to Client
message Job from Shop to Worker
message Done from Worker to Shop
process Client as client {
  durable phase: 0..2 = 0
  action order when phase = 0 { phase := 1; send Order to shop }
  on Ack { phase := 2 }
}
process Shop as shop {
  durable seen: Bool = False
  durable count: 0..${workers + 1} = 0
  durable who: Set<Worker> = {}
  on Order { if ${guard} { broadcast Job }; seen := True; ${dice.one(["reply Ack", ""])} }
  on Done from worker {
    if ${dice.one(["worker ∉ who", `count ≤ ${workers}`])} { count += 1 }
    insert worker into who
    if count = ${workers} { send Ack to client }
  }
}
process Worker as w[1..${workers}] {
  durable runs: 0..2 = 0
  on Job { runs := ${dice.one(["1", "min(runs + 1, 2)"])}; reply Done }
}
${dice.one([
  "invariant Claim: ∀ p ∈ Worker: p.runs ≤ 1",
  "property Claim: ∀ p ∈ Worker: ◇ □ p.runs ≤ 1",
  `invariant Claim: shop.count ≤ ${workers}`,
  `invariant Claim: shop.count ≥ ${workers} → ∀ p ∈ Worker: p.runs > 0`,
])}
terminal when True`;
  const [discipline, each] = [dice.one(["unordered", "unordered", "fifo"]), dice.one(["", "", "each"])];
  const of = dice.one(["Order", "Job", "{Order, Job}", "Done"]);
  return {
    overflow: `overflow ${dice.one(["block", "drop", "bound"])}`,
    roomForRepeat: guard === "True" && of.includes("Order") && body.includes("p.runs > 0") ? workers - 1 : 0,
    total: dice.chance(66) ? 1 : undefined,
    text: (capacity: number, overflow: string, total: number | undefined) => `${body}
network ${discipline} capacity ${capacity} ${each} ${overflow}
fault duplication { of: ${of}${total === undefined ? "" : `, total: ${total}`} }
`,
  };
}

async function comparePipeline(seed: number, run: number): Promise<boolean> {
  const { overflow, total, roomForRepeat, text } = rolled(pipeline, seed, run);
  const session = createSession(300);
  const check = (model: string, ...flags: string[]) => {
    session.files.set("m.spec", model);
    return session.run(["m.spec", ...flags]);
  };
  const plain = ["--engine", "interpreter", "--max-states", "5000"];
  let capacity = 1;
  while ((await check(text(capacity, "", 0), ...plain)).code === 75) capacity++;
  const expected = (await check(text(20, "", total ?? 2), ...plain)).code;
  if (expected === 3) throw new NothingCompared("the model is too large");
  const model = text(capacity + roomForRepeat, overflow, total);
  const options = run % 3 === 0 ? ["--engine", "interpreter"] : ["--reduce", "auto", "--symmetry", "auto"];
  const { code, output } = await check(model, ...options, "--as-run", "--trace-out", "m.itf.json");
  expect(code, model).toBe(expected);
  if (code === 0) return false;
  const reproduced = expect.stringContaining("still a counterexample");
  expect(await session.run(["--replay", "m.itf.json"]), model).toMatchObject({ code, text: reproduced });
  const withRun = model + output.slice(0, output.lastIndexOf("}") + 1);
  expect((await check(withRun, "--scenario", "violatesClaim")).code, withRun).toBe(0);
  return true;
}

export function pipelineTests(sample: Sample): void {
  const [batches, count] = sample.isExtended ? [5, 200] : [1, 30];
  for (const [batch, seed] of sample.seeds(batches).entries())
    it(`a waiting duplicate changes no verdict of a generated pipeline (${batch + 1})`, {
      tags: "slow",
      timeout: 900_000,
    }, async () => {
      const failing = (await compareGenerated(count, (run) => comparePipeline(seed, run))).filter(Boolean);
      expect(failing.length).toBeGreaterThan(count / 10);
      expect(failing.length).toBeLessThan(count);
    });
}
