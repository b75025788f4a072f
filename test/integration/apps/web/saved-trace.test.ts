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
  ["n < 3", "n < 1", "bad", "step 2 (raise) is no longer possible: n < 1 is false", "where n = 1", 2],
  ["n < 2", "n < 9", "good", "all steps are possible, and violate nothing", "Small holds after every step", 3],
  [
    "action raise",
    "action up",
    "open",
    "step 1 (raise) is no longer possible: the model has no such action",
    "the trace does not fit the model, which has no action raise",
    1,
  ],
  ["= 0", "= 1", "bad", "invariant Small violated", "the initial state differs: n is 1, but the trace has 0", 2],
])("says what has become of the trace if `%s` is now `%s`", (old, edited, tone, title, note, states) => {
  const { data } = open(trace, (model) => model.replace(old, edited)).run!;
  expect(data).toMatchObject({ tone, title });
  expect(data.remarks[0]!.lines).toContain(note);
  expect(data.steps).toHaveLength(states);
});
