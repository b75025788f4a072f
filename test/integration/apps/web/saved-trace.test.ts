/** Opens saved traces as the web UI's worker does. */
import { readdirSync, readFileSync } from "node:fs";
import { basename, posix } from "node:path";
import { expect, it } from "vitest";
import { readDocument } from "../../../../src/checker/counterexample/index.ts";
import { replaySavedTrace } from "../../../../src/checker/driver/index.ts";
import { liveSavedTrace } from "../../../../src/output/view/index.ts";
import { libraryOf } from "../../../unit/output/view/runs.ts";

function open(file: string, edit = (model: string) => model) {
  const text = readFileSync(file, "utf8");
  const read = readDocument(text);
  if ("failure" in read) throw new Error(read.failure);
  const path = posix.join(posix.dirname(file), read.origin.source);
  const library = libraryOf({ [path]: edit(readFileSync(path, "utf8")) });
  const name = basename(file);
  const { value, diagnostics } = replaySavedTrace({ name, text }, path, library, {});
  return { run: value && liveSavedTrace(name, value).runs[0], diagnostics, steps: read.document.states.length };
}

const stored = readdirSync("test/compat/fixtures", { recursive: true, encoding: "utf8" })
  .map((name) => `test/compat/fixtures/${name.replaceAll("\\", "/")}`)
  .filter((path) => /\/counterexamples\/.*\.itf\.json$/.test(path));

it.each(stored)("opens %s, and explains each step", (file) => {
  const { run, steps } = open(file);
  expect(run!.data.tone).toBe("bad");
  expect(run!.data.steps.length).toBeGreaterThanOrEqual(steps);
  for (const step of run!.data.steps.keys())
    for (const link of run!.decisions(step).flatMap(({ links = [] }) => links))
      expect(link.step).toBeLessThanOrEqual(step);
});

const trace = "test/fixtures/saved-trace/counter.itf.json";

it.each([
  ["n < 3", "n < 1", "the model does not allow step 2 of the trace", "n < 1 is false", 2],
  ["n < 2", "n < 9", "the trace is possible, but no longer shows its result", "Small holds", 3],
])("says what has become of the trace if `%s` is now `%s`", (old, edited, title, why, states) => {
  const { data } = open(trace, (model) => model.replace(old, edited)).run!;
  expect(data).toMatchObject({ tone: "open", title, remarks: [{ lines: [expect.stringContaining(why)] }] });
  expect(data.steps).toHaveLength(states);
});

it("reports a trace whose first state does not fit", () => {
  expect(open(trace, (model) => model.replace("= 0", "= 1")).diagnostics).toMatchObject([
    { message: expect.stringMatching(/^counter.itf.json does not fit Counter: .* n is 1, but the trace has 0/) },
  ]);
});
