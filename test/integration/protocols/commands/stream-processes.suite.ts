/** Runs `stream` as processes on input files, kills each node during the job, and compares with a sequential count. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { createRandom } from "../../../../src/conformance/simulation/random.ts";
import type { Sample } from "../../../sample.ts";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

const victims = ["operator", "s1", "coordinator", "s2"];

type Event = readonly [source: string, time: number, key: string];

/** Returns the lines that `windows` and `late` must print. An event is late if its source has left its window. */
function countSequentially(events: readonly Event[]) {
  const newest = new Map<string, number>();
  const windows: Record<string, number>[] = [];
  const late: string[] = [];
  for (const [source, time, key] of events) {
    const window = Math.floor(time / 10);
    if (window < (newest.get(source) ?? 0)) late.push(`${source} ${time} ${key}`);
    else {
      newest.set(source, window);
      windows[window] = { ...windows[window], [key]: (windows[window]?.[key] ?? 0) + 1 };
    }
  }
  const lines = windows.flatMap((counts, window) => {
    const fields = Object.entries(counts).map(([key, count]) => `${key}=${count}`);
    return `${window * 10}..${window * 10 + 9} ${fields.sort().join(" ")}`;
  });
  return { windows: lines, late: late.sort() };
}

export function streamClusterTests(sample: Sample): void {
  const eventsPerFile = sample.isExtended ? 10_000 : 500;

  it("publishes each window and each late event once, although every node is killed", async () => {
    const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-stream-"));
    onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
    const random = createRandom(sample.seed(1));
    const events = Array.from(
      { length: victims.length * eventsPerFile },
      (_, at): Event => [
        random.pick(["s1", "s2"]),
        Math.floor(at / 5) + random.between(0, 3),
        random.pick([..."abcde"]),
      ],
    );
    const steps = victims.map((node, at) => {
      const part = events.slice(at * eventsPerFile, (at + 1) * eventsPerFile);
      writeFileSync(path.join(cwd, `part${at}.txt`), part.map((event) => `${event.join(" ")}\n`).join(""));
      return `ingest part${at}.txt & wait 0.05; kill ${node}; start ${node}; wait`;
    });
    const script = [...steps, "close; windows windows.txt; late late.txt"].join("; ");
    const { exit, errors } = await runProgram(["cluster", "stream", "--set", "DetectsIdle=False", "--do", script], {
      cwd,
    });
    expect(exit, errors).toBe(0);
    const linesOf = (file: string) => readFileSync(path.join(cwd, file), "utf8").trimEnd().split("\n");
    expect({ windows: linesOf("windows.txt"), late: linesOf("late.txt").sort() }).toEqual(countSequentially(events));
  });
}
