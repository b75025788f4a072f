/**
 * Tests that a time limit or an interrupt stops `check conform` in every phase, never with a pass, and without losing
 * earlier findings.
 */
import { describe, expect, it } from "vitest";
import { createFakeHost, type FakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { logOf, runConform } from "../../../unit/traces/logs/command-run.ts";
import { checkLog, verdictOf } from "../../../unit/traces/logs/logs.ts";

const model = (more: string, process = "") => `model Counter
param Max = 1
process Node as node {
  durable count: 0..Max = 0
  action up bound count < Max { count += 1 }
  action down when count > 100 { count -= 1 }
  ${process}
}
${more}
`;
const logWith = (...actions: readonly string[]) =>
  logOf(
    "Counter",
    ["node"],
    actions.map((action) => ({ node: "node", action })),
  );

/** A host whose clock advances by one second each time it is read. */
const ticking = (files: Map<string, string>) => createFakeHost(files, { tick: 1000 });

/** Simulates Ctrl-C, which stops cancellable work at any point, by interrupting at the given read of the clock. */
const interruptedAt =
  (clockRead: number) =>
  (files: Map<string, string>): FakeHost => {
    const interrupt = new Error("interrupt");
    let [clockReads, isCancellable] = [0, false];
    return {
      ...createFakeHost(files),
      now() {
        if (isCancellable && ++clockReads === clockRead) throw interrupt;
        return 0;
      },
      cancellable(work) {
        isCancellable = true;
        try {
          return { value: work() };
        } catch (problem) {
          if (problem !== interrupt) throw problem;
          return { ended: "interrupted" };
        } finally {
          isCancellable = false;
        }
      },
    };
  };

/** Runs with limits of 1, 2, … until a run completes, and returns all the runs. */
async function sweep(run: (limit: number) => ReturnType<typeof runConform>) {
  const runs = [await run(1)];
  while (runs.at(-1)!.result.stopped) runs.push(await run(runs.length + 1));
  return runs;
}

const withoutRepeats = <T>(items: readonly T[]): readonly T[] => items.filter((item, at) => item !== items[at - 1]);
const phasesOf = (runs: Awaited<ReturnType<typeof sweep>>) => [
  ...new Set(runs.map(({ result }) => result.stopped?.phase)),
];

describe("a time limit", () => {
  const timed = (text: string, log: string) => (limit: number) =>
    runConform(text, log, ["--grow", "Max", "--max-time", String(limit)], ticking);

  it("leaves a nonconforming log undecided until it is rejected, and rejected from then on", {
    tags: "slow",
  }, async () => {
    const runs = await sweep(timed(model(""), logWith("up", "up", "down", "up")));
    expect(phasesOf(runs)).toEqual(["loading", "reading", "fitting", "search", "explanation", "remedies", undefined]);
    expect(withoutRepeats(runs.map(({ code }) => code))).toEqual([3, 12]);
    expect(withoutRepeats(runs.map(({ result }) => result.explained))).toEqual([0, 1, 2]);
    for (const { text, result } of runs.slice(0, -1)) {
      expect(text).toMatch(/the time limit of \d+ s was reached (while|during)/);
      if (result.verdict === "unknown")
        expect(text).toMatch(/explained \d of 4 events|no events were checked|0 of 4 events checked/);
    }
  });

  it("keeps a violation, even while the log is searched again with larger bounds", async () => {
    const runs = await sweep(timed(model("invariant NotOne: node.count ≠ 1"), logWith(...Array(6).fill("up"))));
    expect(withoutRepeats(runs.map(({ code }) => code))).toEqual([3, 12]);
    expect(runs.some(({ code, result }) => code === 12 && result.stopped?.phase === "fitting")).toBe(true);
  });

  it("stops a step with a huge parameter space", async () => {
    // Domains of this size are enumerated. Larger ones are solved.
    const guess =
      "action guess { pick a in 1..200, b in 1..200, c in 1..200, d in 1..200 where a + b + c + d = 0 { count := 0 } }";
    const { code, result, text } = await timed(model("", guess), logWith("up", "guess"))(40);
    expect([code, result.stopped?.phase]).toEqual([3, "search"]);
    expect(text).toContain("explained 1 of 2 events, up to node 1");
  });

  it("stops an invariant, which is undecided although the log conforms", async () => {
    const slow = "invariant Slow: node.count = 1 → ∀ a, b, c ∈ 1..1000: a + b + c > 0";
    const { code, result, checks, text } = await timed(model(slow), logWith("up"))(40);
    expect([code, result.stopped?.phase]).toEqual([3, "invariants"]);
    expect(checks).toMatchObject({ "conforms to Counter": "holds", "invariant Slow": "undecided" });
    expect(text).toContain("undecided after 1 state without a violation: Slow");
  });
});

it("an event with too many unlogged arguments is undecided even without a time limit, and decided once they are logged", () => {
  const text = model("", "action guess(a in 1..200, b in 1..200, c in 1..200) when a + b + c = 3 { }");
  const verdictWith = (args: object) =>
    verdictOf(
      checkLog(text, logOf("Counter", ["node"], [{ node: "node", action: "guess", args }]), {
        limits: { instances: 5000 },
      }),
    );
  expect([{}, { a: 1 }, { a: 1, b: 1 }, { a: 1, b: 2 }].map(verdictWith)).toEqual([
    "unknown",
    "unknown",
    "accepted",
    "rejected",
  ]);
});

it.each([
  [3, "accepted"],
  [0, "rejected"],
])("solves for large unlogged arguments whose sum is %d", (sum, verdict) => {
  const text = model("", `action guess(a in 1..1000, b in 1..1000, c in 1..1000) when a + b + c = ${sum} { }`);
  expect(verdictOf(checkLog(text, logWith("guess"), { limits: { instances: 5000 } }))).toBe(verdict);
});

it("an interrupt exits with 130 in every phase, and keeps earlier findings", { tags: "slow" }, async () => {
  const text = model("invariant NotOne: node.count ≠ 1\ninvariant Slow: ∀ a ∈ 1..5000: a + node.count > 0");
  const log = logWith("up", "up", "down", "up");
  const runs = await sweep((clockRead) =>
    runConform(text, log, ["--grow", "Max", "--max-time", "9"], interruptedAt(clockRead)),
  );
  expect(phasesOf(runs)).toEqual(["reading", "fitting", "search", "invariants", "explanation", "remedies", undefined]);
  expect(withoutRepeats(runs.map(({ code }) => code))).toEqual([130, 12]);
  const found = runs.map(({ checks }) => Object.values(checks).filter((verdict) => verdict === "violated").length);
  expect(withoutRepeats(found)).toEqual([0, 1, 2]);
});
