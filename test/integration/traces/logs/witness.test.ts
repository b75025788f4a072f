/** Plants bugs with which the search accepts a wrong log, and checks that the replay of its witness prevents a pass. */
// @module-tag slow
import { expect, it } from "vitest";
import { readLogModel } from "../../../../src/runs/log-check.ts";
import type * as Logs from "../../../../src/traces/logs/index.ts";
import type * as Keys from "../../../../src/traces/logs/keys/index.ts";
import { type PlantedBug, plantIn } from "../../../plant-bug.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";
import { logOf } from "../../../unit/traces/logs/command-run.ts";

const text = `model M
param Max = 2
param Limit = 2
state n: 0..Max = 0
action up when n < Limit { n += 1 }
action put(c in 1..1000) when c mod 2 = 0 { n := c }`;
const up = (n: number) => ({ action: "up", set: { n } });

const bugs: readonly (PlantedBug & { readonly events: readonly object[]; readonly reason: string })[] = [
  {
    what: "the fitter raises a parameter that is not listed",
    file: "logs/model/raised-bounds.ts",
    replace: "source.lower(raised, resizing)",
    by: 'source.lower([...raised, { name: "Limit", from: 2, to: 9 }], resizing)',
    events: [1, 2, 3].map(up),
    reason: "n < Limit is false",
  },
  {
    what: "the fitter drops guards",
    file: "logs/model/open-choices.ts",
    replace: "return { ...model, bounding,",
    by: "return { ...model, actions: model.actions.map((one) => ({ ...one, guard: undefined })), bounding,",
    events: [{ action: "put", set: { n: 7 } }],
    reason: "c mod 2 = 0 is false",
  },
  {
    what: "the solver proposes a value outside its domain",
    file: "matching/observed-choices.ts",
    replace: "candidates.of(binder).toArray().filter(domain.has).sort(this.#machine.compare)",
    by: "[0]",
    events: [up(1), { action: "put", set: { n: 0 } }],
    reason: "c cannot be 0",
  },
  {
    what: "the matcher ignores logged values",
    file: "logs/comparison.ts",
    replace: "if (equal(logged, model)) return [];",
    by: "return [];",
    events: [up(2)],
    reason: "n has another value",
  },
];

it.each(bugs)("$what", async ({ events, reason, ...bug }) => {
  const planted = await plantIn<typeof Logs & typeof Keys>("traces", bug, ["logs/index.ts", "logs/keys/index.ts"]);
  const model = readLogModel("m.spec", [], createFakeHost(new Map([["m.spec", text]])));
  const request = { ...model, limits: planted.defaultLimits, mapping: { grow: ["Max"] } };
  const fileOf = (log: string) => ({ path: "log", open: () => [new TextEncoder().encode(log)] });
  const failure = expect.stringMatching(new RegExp(`does not replay.*${reason}`));

  const log = logOf(
    "M",
    ["app"],
    events.map((event) => ({ node: "app", ...event })),
    { args: false },
  );
  const { verdict, limits } = planted.conform({ ...request, ...fileOf(log) }).conformance.result;
  expect([verdict, limits]).toEqual(["unknown", [failure]]);

  const files = [fileOf(events.map((event) => `${JSON.stringify(event)}\n`).join(""))];
  const { results } = planted.conformKeys({
    ...request,
    mapping: { ...request.mapping, read: (line) => line },
    files,
  }).conformance;
  expect([results.conforming, ...results.undecided.keys()]).toEqual([0, failure]);
});
