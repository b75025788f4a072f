/**
 * Tests the options and JSON fields that `check lockstep` had in release 0f38c42, on a model small enough to count by
 * hand.
 */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { disk } from "../../../../src/host/host.ts";
import { createFakeHost } from "./fake-host.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-legacy-"));
afterAll(() => rmSync(home, { recursive: true }));

function write(name: string, text: string): string {
  writeFileSync(path.join(home, name), text);
  return path.join(home, name);
}

const stairs = (top: number) => `model Stairs
process Walker as walker {
  durable n: 0..3 = 0
  ghost climbed: Bool = False
  action up when n < ${top} { n += 1; climbed := True }
  action down when n > 0 { n -= 1 }
}
`;
write("stairs.spec", `${stairs(3)}check small { } expect holds\n`);

/** Writes a definition whose code implements only `up`. Without faults, it takes one step per request. */
const definition = (name: string, missing: string) =>
  write(
    name,
    `const walker = {
  recover: ({ n = 0 }) => ({ n }),
  step({ n }, { type, from }) {
    if (type === "up" && n < 3) return { state: { n: n + 1 }, store: { n: n + 1 } };
  },
};
export default {
  model: "stairs.spec",
  config: "small",
  processes: { Walker: walker },
  contract: { one: () => undefined, two: () => undefined },
  goal: { requests: [{ type: "up", once: true }], missing: ${missing} },
};
`,
  );
const right = definition("right.mjs", "() => undefined");
/** Misses the goal only from the second product state, where one more step leads to 2. */
const stuck = definition("stuck.mjs", `(states) => (states.get("walker").n === 2 ? "it is stuck" : undefined)`);

async function run(...args: readonly string[]) {
  const host = { ...createFakeHost(new Map()), ...disk };
  const exit = await main(["lockstep", ...args], host);
  const textOf = (wanted: string) => host.written.map(({ stream, text }) => (stream === wanted ? text : "")).join("");
  return { exit, output: textOf("output"), errors: textOf("errors") };
}

it("keeps the old fields in its JSON output", async () => {
  const { output, errors } = await run(right, "--json");
  expect(errors).toBe("");
  expect(JSON.parse(output).lockstep).toMatchObject({
    ...{ pairs: 4, stutters: 0, interrupted: 0, depth: 4, settled: 4, settledWithin: 1, duties: 2 },
    actions: [
      { name: "Walker.up", taken: 3 },
      { name: "Walker.down", taken: 0 },
    ],
    outside: [{ name: "climbed" }],
  });
});

it("counts the model steps that the code never takes", async () => {
  const { exit, output, errors } = await run(right, "--left-out");
  expect([exit, errors]).toEqual([0, expect.stringContaining("`--left-out` is deprecated")]);
  expect(output).toContain("model steps that the code never takes: Walker.down 3 of 3\n");
});

it("checks the goal from every n-th product state, and reports it as not requested", async () => {
  for (const [progress, exit, settled] of [
    ["1", 13, 1],
    ["2", 0, 2],
    ["0", 0, 0],
  ] as const) {
    const found = await run(stuck, "--progress", progress, "--json");
    const { lockstep, checks } = JSON.parse(found.output);
    expect([found.exit, lockstep.settled, checks.at(-1).verdict]).toEqual([
      exit,
      settled,
      exit ? "violated" : "not requested",
    ]);
    expect(found.errors).toContain("`--progress` is deprecated");
  }
});

it("uses the default configuration of a `--model` that lacks the definition's configuration", async () => {
  const saved = path.join(home, "again.test.mjs");
  const { exit } = await run(right, "--model", write("lower.spec", stairs(2)), "--test-out", saved);
  expect(exit).toBe(12);
  expect(readFileSync(saved, "utf8")).toContain('config: "default"');
});
