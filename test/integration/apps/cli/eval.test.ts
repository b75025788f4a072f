/** Tests `eval`, and the values and places that a counterexample of the same model shows. */
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const model = `model Log
param Item = 1
state log: Seq<0..5, 2> = [Item]
define isEmpty = log = []
define oldest = head(log)
action drop { log := [] }
invariant Kept: forall pair in {(1, 2)}: isEmpty => len(log) >= pair.0
invariant Filled: forall n in {3}: not isEmpty
invariant Positive: oldest > 0
`;

async function run(files: Map<string, string>, ...words: string[]) {
  const host = createFakeHost(files);
  const exit = await main(words, host);
  return { exit, text: host.written.map(({ text }) => text).join("") };
}

async function withTrace(property: string) {
  const files = new Map([["m.spec", model]]);
  const { text } = await run(files, "m.spec", "--only", property, "--set", "Item=4", "--trace-out", "t.json");
  return { files, text };
}

it.each([
  [["log"], 0, /^\[1\]\n$/],
  [["isEmpty"], 0, /^False\n$/],
  [["oldest", "--set", "Item=2"], 0, /^2\n$/],
  [["(old(log), log)", "--trace", "t.json"], 0, /^\(\[4\], \[\]\)\n$/],
  [["log", "--trace", "t.json", "--step", "0"], 0, /^\[4\]\n$/],
  [[":state"], 0, /^log = \[1\]\n$/],
  [["oldest", "--trace", "t.json"], 75, /m.spec:5.*is undefined/],
  [["logg"], 150, /did you mean `log`/],
  [["1 +"], 150, /incomplete/],
  [["old(log)"], 151, /no previous state/],
  [["log", "--step", "1"], 151, /--trace FILE/],
  [["log", "--trace", "t.json", "--step", "2"], 151, /steps 0 to 1/],
  [["log", "--trace", "m.spec"], 151, /cannot read the trace/],
  [["log", "--trace", "t.json", "--set", "Item=2"], 1, /is stale/],
])("eval %j", async (words, exit, text) => {
  const { files } = await withTrace("Kept");
  expect(await run(files, "eval", "m.spec", ...words)).toEqual({ exit, text: expect.stringMatching(text) });
});

it("shows a shortened sequence in full, a bound tuple's item, and the line that binds it", async () => {
  const { text } = await withTrace("Kept");
  expect(text).toContain("log: [4] → []");
  expect(text).toMatch(/len\(log\) < 1\s+\(line 7: pair = \(1, 2\)\)/);
  expect((await withTrace("Filled")).text).toContain("(line 4; line 8: n = 3)");
});

it("names the invariant that called a failing define, also in a replay", async () => {
  const { files, text } = await withTrace("Positive");
  const caller = /in +invariant Positive +\(line 9\)/;
  expect(text).toMatch(caller);
  expect(await run(files, "--replay", "t.json")).toEqual({ exit: 75, text: expect.stringMatching(caller) });
});
