/** Tests that the verdict of a replay in MCP is that of the command. */
import { readFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { connect } from "../../../unit/apps/mcp/client.ts";

const folder = "test/fixtures/saved-trace";
const model = readFileSync(`${folder}/counter.spec`, "utf8").concat("terminal when True\n");

it("replays a trace on an edited text", async () => {
  const { client, ask } = await connect(folder);
  onTestFinished(() => client.close());
  const after = (old: string, edited: string) =>
    ask("check", { path: "counter.spec", text: model.replace(old, edited), replay: "counter.itf.json", maxTime: 3000 });
  expect(await after("n += 1", "n += 2")).toMatchObject({
    verdict: "violated",
    results: [{ why: "the steps still lead to the violation" }],
  });
  expect(await after("n < 3", "n < 1")).toMatchObject({
    verdict: "holds",
    results: [{ why: "step 2 (raise) is no longer possible: n < 1 is false" }],
    notChecked: [{ name: "other runs" }],
    next: expect.stringContaining("without `replay`"),
  });
  expect(await after("action raise", "action up")).toMatchObject({ verdict: "inconclusive" });
  const expectation = "check default {} expect violates Small\ninvariant";
  expect(await after("invariant", expectation)).toMatchObject({ verdict: "holds", results: [{ asExpected: true }] });
  expect(await after("n < 3 { n += 1 }", `n < 1 { n += 1 }\n${expectation} Any: True`)).toMatchObject({
    verdict: "unexpected",
    places: [{ text: "n < 1" }],
  });
});
