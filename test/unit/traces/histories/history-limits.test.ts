/**
 * Tests that a time limit or an interrupt stops `history` in each of its phases, and that the result is never a pass.
 */
import { describe, expect, it } from "vitest";
import type { Host } from "../../../../src/host/host.ts";
import { ReadingStopped } from "../../../../src/traces/input/index.ts";
import { op, runHistory } from "./history-command.ts";

const [good, stale] = ["2", "1"].map((read) => op("write", "1") + op("write", "2") + op("read", "nil", read)) as [
  string,
  string,
];

/**
 * Cancels the `nth` unit of cancellable work. With `after`, the work runs to completion before it is reported as
 * cancelled.
 */
function cancelling(nth: number, ended: "time" | "interrupted", after = false): Partial<Host> {
  let units = 0;
  return {
    cancellable(work, milliseconds) {
      expect(milliseconds).toBeLessThanOrEqual(10_500);
      if (++units !== nth) return { value: work() };
      if (after) work();
      return { ended };
    },
  };
}

const limit = ["--max-time", "10"];

describe.each([
  ["time", 3, "the time limit was reached"],
  ["interrupted", 130, "interrupted"],
] as const)("%s", (ended, exit, reason) => {
  it.each([
    [1, `${reason} while reading`],
    [2, `${reason} while preparing`],
    [3, `${reason} while preparing`],
    [4, `as a register is inconclusive: ${reason}`],
  ])("in work unit %i leaves the history undecided", async (nth, message) => {
    const run = await runHistory(good, limit, { host: cancelling(nth, ended) });
    expect(run).toMatchObject({ exit, text: expect.stringContaining(message) });
    expect(run.output).toMatch(/^\? /);
    const { checks } = JSON.parse(
      (await runHistory(good, [...limit, "--json"], { host: cancelling(nth, ended) })).output,
    );
    expect(checks).toMatchObject([{ verdict: "undecided" }]);
  });

  it("while an alternative interpretation is searched leaves the history undecided", async () => {
    const pairs = op("write", "[1 2]") + op("read", "nil", "[1 2]");
    expect((await runHistory(pairs, limit, { host: cancelling(6, ended) })).exit).toBe(exit);
  });

  it("while a violation is being explained keeps the violation", async () => {
    const run = await runHistory(stale, [...limit, "--svg", "h.svg"], { host: cancelling(5, ended, true) });
    expect(run).toMatchObject({ exit: 12, text: expect.stringContaining(`the violation was not located: ${reason}`) });
  });

  it.each([6, 7])("in work unit %i, while the explanation is being refined, keeps the explanation", async (nth) => {
    const run = await runHistory(stale, limit, { host: cancelling(nth, ended) });
    expect(run).toMatchObject({ exit: 12, text: expect.stringContaining("lines 5–6, cannot be linearized") });
  });
});

it("times out while waiting for input from a pipe", async () => {
  const snapshot: Host["snapshot"] = async (_, stop) => {
    for (;;) {
      const reason = stop?.();
      if (reason !== undefined) throw new ReadingStopped(reason);
    }
  };
  const run = await runHistory("", limit, { tick: 1000, host: { snapshot } });
  expect(run).toMatchObject({ exit: 3, text: expect.stringContaining("while reading") });
});

it.each([1, 2, 3, 4])("responds to an interrupt before work unit %i", async (interruptAfter) => {
  expect((await runHistory(good, [], { interruptAfter })).exit).toBe(130);
});
