/** A time limit and an interrupt end `history` in each of its phases, and the result is never a pass. */
import { describe, expect, it } from "vitest";
import { ReadingStopped } from "../../../../src/conformance/input/index.ts";
import type { Host } from "../../../../src/node/host.ts";
import { op, runHistory } from "./history-command.ts";

const [good, stale] = ["2", "1"].map((read) => op("write", "1") + op("write", "2") + op("read", "nil", read)) as [
  string,
  string,
];

/** Ends the `nth` piece of work from outside. `after`: only when it has had all its effects. */
function ending(nth: number, ended: "time" | "interrupted", after = false): Partial<Host> {
  let pieces = 0;
  return {
    cancellable(work, milliseconds) {
      expect(milliseconds).toBeLessThanOrEqual(10_500);
      if (++pieces !== nth) return { value: work() };
      if (after) work();
      return { ended };
    },
  };
}

const limit = ["--max-time", "10"];

describe.each([
  ["time", 3, "the limit on time was reached"],
  ["interrupted", 130, "interrupted"],
] as const)("%s", (ended, exit, reason) => {
  it.each([
    [1, `${reason} while reading`],
    [2, `${reason} while preparing`],
    [3, `${reason} while preparing`],
    [4, `undecided as a register: ${reason}`],
  ])("in piece %i of the work leaves the history undecided", async (nth, said) => {
    const run = await runHistory(good, limit, { host: ending(nth, ended) });
    expect(run).toMatchObject({ exit, text: expect.stringContaining(said) });
    expect(run.output).toMatch(/^\? /);
    const { checks } = JSON.parse((await runHistory(good, [...limit, "--json"], { host: ending(nth, ended) })).output);
    expect(checks).toMatchObject([{ verdict: "undecided" }]);
  });

  it("in the search of a second reading leaves the history undecided", async () => {
    const pairs = op("write", "[1 2]") + op("read", "nil", "[1 2]");
    expect((await runHistory(pairs, limit, { host: ending(6, ended) })).exit).toBe(exit);
  });

  it("while a violation is explained keeps the violation", async () => {
    const run = await runHistory(stale, [...limit, "--svg", "h.svg"], { host: ending(5, ended, true) });
    expect(run).toMatchObject({ exit: 12, text: expect.stringContaining(`the violation was not located: ${reason}`) });
  });

  it.each([6, 7])("in piece %i, while the explanation is refined, keeps the explanation", async (nth) => {
    const run = await runHistory(stale, limit, { host: ending(nth, ended) });
    expect(run).toMatchObject({ exit: 12, text: expect.stringContaining("no order explains it") });
  });
});

it("ends while a pipe is silent", async () => {
  const snapshot: Host["snapshot"] = async (_, stop) => {
    for (;;) {
      const reason = stop?.();
      if (reason !== undefined) throw new ReadingStopped(reason);
    }
  };
  const run = await runHistory("", limit, { tick: 1000, host: { snapshot } });
  expect(run).toMatchObject({ exit: 3, text: expect.stringContaining("while reading") });
});

it.each([1, 2, 3, 4])("hears an interrupt before piece %i of the work", async (interruptAfter) => {
  expect((await runHistory(good, [], { interruptAfter })).exit).toBe(130);
});
