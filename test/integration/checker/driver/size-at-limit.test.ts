/** What an inconclusive verdict says about the size of a model: its queue, and the file's own configuration. */
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { checkResult as check } from "../../../check-result.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

/** It has 10ᴺ states. `Unused` changes nothing. */
const dials = (more = "") => `model Dials
param N = 6
param Unused = 64
process Dial as d[1..N] ordered { durable x: 0..9 = 0 action turn when x < 9 and x < 9 * Unused { x += 1 } }
terminal when True
${more}`;

async function run(text: string, flags: string) {
  const host = createFakeHost(new Map([["test.spec", text]]));
  const exit = await main(["test.spec", "-w", "1", ...flags.split(" ")], host);
  return { exit, output: host.written.flatMap(({ stream, text }) => (stream === "output" ? text : [])).join("") };
}
const resultOf = async (text: string, flags: string) =>
  JSON.parse((await run(text, `${flags} --json`)).output).results[0];

it.each(["compiled", "interpreter"])("shows the queue with the %s engine", async (engine) => {
  const limit = `--max-states 1500 --engine ${engine}`;
  const { exit, output } = await run(dials(), limit);
  expect(exit).toBe(3);
  // The states of depth 8 are the 792 ways to divide seven turns among six dials.
  expect(output).toMatch(/1,716 states.*left out {2}792 states in the queue/s);
});

it("gives the queue to the library", async () => {
  const result = await check({ file: "test.spec", text: dials() }, { maxStates: 1500, set: { Unused: 2 }, workers: 1 });
  expect(result).toMatchObject({ queue: 792 });
});

it("names the file's own values that the user has raised", async () => {
  const text = dials(
    "fault restart { total: 1 }\ncheck default { } expect holds\ncheck few { N = 2, restart.total = 0 } expect holds",
  );
  const noteOf = async (flags: string) =>
    /the file's own .*/.exec((await run(text, `${flags} --max-states 50`)).output)?.[0];
  expect(await noteOf("--set N=7 --set Unused=2")).toBe("the file's own configuration (default) has N=6");
  expect(await noteOf("--config few --set N=3 --fault restart.total=2")).toBe(
    "the file's own configuration (few) has N=2, restart.total=0",
  );
  expect(await noteOf("--set N=5")).toBeUndefined();
  expect(await noteOf("--config default")).toBeUndefined();
  const { report } = await check({ file: "test.spec", text }, { maxStates: 50, set: { N: 7 }, workers: 1 });
  expect(report).toContain("the file's own configuration (default) has N=6");
});

it("counts the rest of a level in the queue if memory runs out", { tags: "slow" }, async () => {
  const { limit, states, transitions, queue } = await resultOf(dials(), "--set N=8 --max-memory 4MiB --reduce off");
  expect(limit).toBe("memory");
  // An expanded state has at most eight steps, and here hardly ever fewer than seven.
  expect(transitions / (states - queue)).toBeGreaterThan(7);
  expect(transitions / (states - queue)).toBeLessThan(8.5);
});

it("says nothing about sizes after a pass, a violation or walks", async () => {
  for (const [text, flags] of [
    [dials(), "--set N=2 --set Unused=65"],
    [dials("invariant Low: d1.x < 3"), "--max-states 1500 --set N=7"],
    [dials(), "--simulate --walks 5 --set N=7"],
  ] as const)
    expect((await run(text, flags)).output).not.toMatch(/queue|own configuration/);
});

it.each([
  ["", true],
  ["fault crash { total: 1 }", false],
])(
  "mentions partial-order reduction only if processes are independent: %j",
  { tags: "slow" },
  async (more, isShown) => {
    const { output } = await run(dials(more), "--max-states 100000 --reduce off");
    expect(output.includes("partial-order reduction")).toBe(isShown);
  },
);
