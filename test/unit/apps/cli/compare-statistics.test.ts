/** Tests the statistics in the JSON report of `compare`, on a model small enough to count by hand. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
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
  matching: "inferred",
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

async function run(...args: readonly string[]) {
  const host = { ...createFakeHost(new Map()), ...disk };
  const exit = await main(["compare", ...args], host);
  const textOf = (wanted: string) => host.written.map(({ stream, text }) => (stream === wanted ? text : "")).join("");
  return { exit, output: textOf("output"), errors: textOf("errors") };
}

it("counts the states, steps and actions", async () => {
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
