/**
 * Tests `--max-time` and Ctrl-C in every phase of `lockstep` and `simulate`. No test races with a timer: the user's
 * code calls a hook, and at a chosen call the hook either moves the fake clock past the limit, or sends SIGINT and
 * never returns.
 */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, describe, expect, it, vi } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { cancellable } from "../../../../src/host/cancellable.ts";
import { disk, type Host } from "../../../../src/host/host.ts";
import type { CheckItem } from "../../../../src/output/report/index.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

const home = mkdtempSync(path.join(tmpdir(), "lockstep-limits-"));
afterAll(() => rmSync(home, { recursive: true }));

function write(name: string, text: string): string {
  writeFileSync(path.join(home, name), text);
  return path.join(home, name);
}

const model = write(
  "dial.spec",
  "model Dial\nprocess Knob as knob {\n  durable n: 0..5 = 0\n  action turn when n < 5 { n += 1 }\n}\nterminal when True\n",
);
/** The I/O is that of `interruptAndSpin`, which the hook may call. */
const definition = (name: string, last: number, more = ""): string =>
  write(
    `${name}.mjs`,
    `const hook = (place) => process.emit("test-hook", place);
const knob = {
  recover: ({ n = 0 }) => ({ n }),
  step({ n }, { type, from }) {
    hook("step");
    if (type === "read") return { send: { type: "value", to: from } };
    if (type === "turn" && n < ${last}) return { state: { n: n + 1 }, store: { n: n + 1 } };
  },
};
export default { model: "dial.spec", processes: { Knob: knob }, accept: ["side-effect I/O"], ${more} };
`,
  );
const goal = `goal: { missing: () => void hook("goal") }`;
const right = definition("right", 5, `contract: { "is quiet": () => undefined }, ${goal}`);
const walked = definition("walked", 5);
const wrong = definition("wrong", 6);
const watched = definition(
  "watched",
  5,
  `properties: () => ({ Low: (states) => (states.get("knob")?.n > 2 ? (hook("violation"), "it is high") : undefined) })`,
);

type Ending = "time" | "time inside a step" | "interrupt" | "interrupt inside a step";
const endings: readonly Ending[] = ["time", "time inside a step", "interrupt", "interrupt inside a step"];
const exitOf = (ending: Ending): number => (ending.startsWith("time") ? 3 : 130);

/**
 * Sends SIGINT from a child process. `process.kill` would treat the signal as fatal and detach the inspector, which
 * later test files need.
 */
function interruptAndSpin(): never {
  spawnSync("sh", ["-c", `kill -s INT ${process.pid}`]);
  for (;;);
}

/** Runs the CLI and ends it once `isDue` returns true. `isDue` receives the labels of all hook calls so far. */
async function run(args: readonly string[], ending: Ending, isDue: (places: readonly string[]) => boolean) {
  const places: string[] = [];
  const handlers = new Set<() => void>();
  let now = 0;
  let hasEnded = false;
  const hook = (place: string) => {
    places.push(place);
    if (hasEnded || !isDue(places)) return;
    hasEnded = true;
    if (ending === "time") now = 1e9;
    else if (ending === "interrupt") for (const handler of handlers) handler();
    else interruptAndSpin();
  };
  const fake = createFakeHost(new Map());
  const host: Host = {
    ...fake,
    ...disk,
    now: () => now,
    onInterrupt(handler) {
      handlers.add(handler);
      return () => handlers.delete(handler);
    },
    cancellable(work) {
      const done = cancellable(work);
      return "ended" in done && ending.startsWith("time") ? { ended: "time" } : done;
    },
  };
  process.on("test-hook", hook);
  const exit = await main([...args, "--max-time", "1000", "--json"], host).finally(() =>
    process.off("test-hook", hook),
  );
  const json = JSON.parse(fake.written.map(({ stream, text }) => (stream === "output" ? text : "")).join(""));
  const checks = json.checks as readonly CheckItem[];
  return {
    exit,
    json,
    places,
    verdicts: checks.map(({ verdict }) => verdict),
    reasons: checks.map(({ reason }) => reason),
  };
}

const never = () => false;
const atCall = (call: number) => (places: readonly string[]) => places.length === call;
const inGoal = (places: readonly string[]) => places.at(-1) === "goal";

describe.each(endings)("%s", (ending) => {
  const isForced = ending.endsWith("step");

  it("leaves the comparison undecided at any call of the code, and restores the globals", {
    tags: "slow",
  }, async () => {
    const globals = () => [Date, Date.now, Math.random, setTimeout, performance.now];
    const before = globals();
    const whole = await run(["compare", right], ending, never);
    expect([whole.exit, whole.verdicts]).toEqual([0, ["holds", "holds", "holds"]]);
    // The first calls come from the trial run. The last calls before the goal check repeat earlier calls.
    const last = whole.places.indexOf("goal");
    for (const call of [1, 2, 3, 4, last >> 2, last >> 1, last - 1, last]) {
      const { exit, verdicts } = await run(["compare", right], ending, atCall(call));
      expect([exit, verdicts.at(-1)], `call ${call}`).toEqual([exitOf(ending), "undecided"]);
      if (isForced && call <= last >> 1) expect(verdicts).toEqual(["undecided", "undecided", "undecided"]);
      expect(globals()).toEqual(before);
    }
  });

  it("leaves only the goal undecided during the goal check", async () => {
    const { exit, verdicts, reasons, json } = await run(["compare", right], ending, inGoal);
    expect([exit, verdicts, json.lockstep.verdict]).toEqual([
      exitOf(ending),
      ["holds", "holds", "undecided"],
      "inconclusive",
    ]);
    expect(reasons[2]).toMatch(/during the goal check, after [01] of 6 product states/);
  });

  it("reports a conformance violation that was found before the calls were repeated", { tags: "slow" }, async () => {
    const { places } = await run(["compare", wrong], ending, never);
    const { exit, verdicts } = await run(["compare", wrong], ending, atCall(places.length));
    expect([exit, verdicts]).toEqual([12, ["violated"]]);
  });

  it.each([
    ["one seed", right, ["--seed", "4"]],
    ["many seeds", right, ["--seeds", "3"]],
    ["a model-driven run", walked, ["--seed", "4"]],
  ])("leaves %s of simulate undecided", async (_what, file, options) => {
    const whole = await run(["simulate", file, ...options], ending, never);
    expect(whole.exit).toBe(0);
    const steps = whole.places.flatMap((place, at) => (place === "step" ? at + 1 : []));
    for (const call of [1, steps.at(-4)!]) {
      const { exit, verdicts } = await run(["simulate", file, ...options], ending, atCall(call));
      expect([exit, ...new Set(verdicts)], `call ${call}`).toEqual([exitOf(ending), "undecided"]);
    }
  });

  it("reports a failed run without shrinking it", async () => {
    const args = ["simulate", watched, "--seed", "2"];
    const shrunk = await run(args, ending, never);
    // The pilot run and the run itself each end at the violation.
    const isShrinking = (places: readonly string[]) =>
      places.filter((place) => place === "violation").length === 2 && places.at(-1) === "step";
    const { exit, json, places } = await run(args, ending, isShrinking);
    expect([exit, json.simulated.violation.rule, json.simulated.violation.seed]).toEqual([12, "Low", 2]);
    expect([shrunk.json.simulated.stopped, typeof json.simulated.stopped]).toEqual([undefined, "string"]);
    expect(places.length).toBeLessThan(shrunk.places.length);
  });
});

it("passes with as many runs as fit in the time limit, unless a step never returns", async () => {
  const late = atCall(400);
  const { exit, json } = await run(["simulate", right, "--validate=none"], "time", late);
  expect([exit, json.simulated.runs > 0]).toEqual([0, true]);
  const stuck = await run(["simulate", right, "--validate=none"], "time inside a step", late);
  expect([stuck.exit, stuck.reasons[0]]).toEqual([3, expect.stringContaining(`of seed ${json.simulated.runs + 1}`)]);
  const validated = await run(["simulate", right], "time", late);
  expect([validated.exit, validated.json.simulated.sizes[0].validated.length > 0]).toEqual([0, true]);
});

it.each(["compare", "simulate"])("%s stops waiting for an unresponsive program, and kills it", async (command) => {
  const pids = path.join(home, `${command}.pids`);
  const script = write("silent.sh", `echo $$ >> "$1"; read -r question; kill -s INT ${process.pid}; exec sleep 600\n`);
  const { exit } = await run([command, model, "--run", `Knob=sh ${script} ${pids}`], "time inside a step", never);
  expect(exit).toBe(3);
  const started = readFileSync(pids, "utf8").trim().split("\n");
  expect(started).toHaveLength(1);
  await vi.waitFor(() => expect(() => process.kill(Number(started[0]), 0)).toThrow(), { timeout: 20_000 });
});
