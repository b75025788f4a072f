/** Builds view data for small models, and checks the invariants of all run data. */
import { existsSync, readFileSync } from "node:fs";
import { expect } from "vitest";
import { Supervisor } from "../../../../src/base/support/index.ts";
import { checkJob, type JobRequest, selectJobs } from "../../../../src/checker/driver/index.ts";
import { liveResult, type MessageData, type RunData, textLibrary } from "../../../../src/output/view/index.ts";
import { createFakeHost } from "../../apps/cli/fake-host.ts";

export const libraryOf = (files: Readonly<Record<string, string>> = {}) =>
  textLibrary((path) => files[path] ?? (existsSync(path) ? readFileSync(path, "utf8") : undefined));

export async function resultOf(text: string, more: Partial<JobRequest> = {}, files = {}) {
  const library = libraryOf({ "m.spec": text, ...files });
  const { value, diagnostics } = selectJobs("m.spec", library, { all: false, only: [], settings: [] });
  expect([...library.diagnostics, ...diagnostics].map(({ message }) => message)).toEqual([]);
  const off = { continue: false, exact: false, simulate: false, profile: false, coverage: false, compares: false };
  const result = liveResult(
    await checkJob(
      value!.jobs.at(-1)!,
      { ...off, engine: "interpreter", ...more },
      new Supervisor(createFakeHost(new Map())),
    ),
  );
  result.data.runs.forEach(expectDrawable);
  return result;
}

/** Summarizes a message, such as `M 1–3 sent received late`. */
export const brief = ({ text, begin, end, origin, fate, late }: MessageData): string =>
  `${text} ${begin}–${end ?? ""} ${origin} ${fate}${late ? " late" : ""}`;

/** Checks the invariants that the web UI relies on. */
export function expectDrawable(run: RunData): void {
  expect(JSON.parse(JSON.stringify(run))).toEqual(run);
  const lanes = run.lanes.flatMap(({ members }) => members);
  expect(new Set(lanes).size).toBe(lanes.length);
  const named = [
    ...run.messages.flatMap(({ from, to }) => [from, to]),
    ...run.operations.map(({ client }) => client),
    ...run.steps.flatMap(({ state, sides = [] }) => [
      ...sides.flat(),
      ...state.groups.flatMap(({ owner }) => owner || []),
    ]),
  ];
  expect(named.filter((name) => !lanes.includes(name))).toEqual([]);
  const intervals = [...run.messages, ...run.operations];
  expect(intervals.filter(({ begin, end = begin }) => !(begin <= end && run.steps[begin] && run.steps[end]))).toEqual(
    [],
  );
  expect(run.messages.filter(({ end, fate }) => (end === undefined) !== (fate === "in flight"))).toEqual([]);
}
