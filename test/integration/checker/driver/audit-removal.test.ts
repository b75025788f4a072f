/** Tests that the audit stops a false pass that a bug in the generated removal of dead data would cause. */
import { expect, it } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { checkJob, defaultRequest } from "../../../../src/checker/driver/index.ts";
import { jobIn } from "../../../fuzz/soundness/examine.ts";
import { plantIn } from "../../../plant-bug.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const variables = `process Node as node {
    durable phase: 0..3 = 0  durable late: 0..1 = 0  durable early: 0..1 = 0  durable total: 0..2 = 0
    action fill when phase = 0 { early := 1; late := 1; phase := 1 }
    action first when phase = 1 { total := early; phase := 2 }
    action second when phase = 2 { total += late; phase := 3 } }
  invariant Low: node.total < 2`;

const messages = (network: string): string => `message Note { isNew: Bool } from Node to Node
  network ${network}
  process Node as node {
    durable calls: 0..2 = 0  durable heard: Bool = False
    action call when calls < 2 { calls += 1; send Note { isNew: False } to self; send Note { isNew: True } to self }
    on Note when msg.isNew ∧ calls = 2 { heard := True } }`;
const unheard = "invariant Unheard: ¬node.heard";

it.each([
  ["`node.late`", "i32.const(bit)", "i32.const(bit | (bit << 1))", variables],
  ["the messages", "masks.get(cell)! | mask", "masks.get(cell)! | mask | (mask << 1)", `${messages("set")} ${unheard}`],
  ["the messages", "i32.shrU(word, local.get(number))", "word", `${messages("unordered capacity 4")} ${unheard}`],
  [
    "the number of messages",
    "4 * counter), i32.const(1))",
    "4 * counter), i32.const(0))",
    messages("unordered capacity 3"),
  ],
])("keeps %s, with a bug in `%s`", { tags: "slow" }, async (kept, replace, by, text) => {
  const planted = await plantIn<{ checkJob: typeof checkJob }>(
    "checker",
    { file: "engine/dead-data.ts", replace, by },
    ["driver/check-job.ts"],
  );
  const findings = async (check: typeof checkJob, audit: "off" | "auto") => {
    const job = jobIn(`model M ${text} terminal when True`, "M");
    const request = { ...defaultRequest, workers: 1, reduce: "auto", continue: true, audit } as const;
    return (await check(job, request, new Supervisor(createFakeHost(new Map())))).verdict.findings;
  };
  expect(await findings(checkJob, "auto")).not.toHaveLength(0);
  expect(await findings(planted.checkJob, "off")).toHaveLength(0);
  await expect(findings(planted.checkJob, "auto")).rejects.toThrow(`keeps ${kept}`);
});
