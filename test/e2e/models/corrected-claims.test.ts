/** Tests the claims of bundled models that were once too weak or false, each with an input that shows the difference. */
import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { examine } from "../../unit/checker/driver/vacuity/examine.ts";
import { type Edit, modelOf } from "./model.ts";
import { judge } from "./verdicts.ts";

interface Correction {
  readonly file: string;
  readonly property: string;
  readonly settings: string;
  readonly bug: readonly Edit[];
  /** Restores the released claim. */
  readonly weakening: readonly Edit[];
}

const corrections: readonly Correction[] = [
  {
    file: "models/multi-primary.spec",
    property: "Convergence",
    settings: "Writes = 1, partition.total = 0, restart.total = 0",
    bug: [["when peer ≠ self", "when peer ≠ self ∧ own ≠ {}"]],
    weakening: [["writing = False", "writing = ∃ p ∈ Primary: len(p.own) < Writes"]],
  },
  {
    file: "models/pn-counter.spec",
    property: "Convergence",
    settings: "MaxCount = 2, restart.total = 0",
    bug: [["when owes(peer)", "when owes(peer) ∧ added + removed > 1"]],
    weakening: [["writing = False", "writing = added + removed < MaxCount"]],
  },
  {
    file: "models/conflict-resolution.spec",
    property: "Convergence",
    settings: "Replicas = 2",
    bug: [["on State {", "on State when clock[self] > 0 {"]],
    weakening: [
      ["writing = False", "writing = ∃ r ∈ Replica: r.clock[r] < Writes"],
      ["Replica.write when Endless", "Replica.write"],
    ],
  },
  {
    file: "models/from-tla/chang-roberts.spec",
    property: "Liveness",
    settings: "N = 2",
    bug: [
      ["if initiator then Candidate else Lost", "Lost"],
      ["insert index(self) into messages[next]", "status := Candidate"],
    ],
    weakening: [["(∃ n ∈ Node: n.status = Candidate) ⇝", "initially(∃ n ∈ Node: n.status = Candidate) → ◇"]],
  },
];

describe.each(corrections)("$property of $file", ({ file, property, settings, bug, weakening }) => {
  it.each([
    ["holds", [], "holds"],
    ["finds the bug", bug, "violated"],
    ["misses the bug in its released form", [...bug, ...weakening], "holds"],
  ])("%s", async (_title, edits, expected) => {
    const model = modelOf(file, { edits, settings });
    const properties = model.behaviours.properties.filter(({ name }) => name === property);
    const narrowed = { ...model, properties: [], behaviours: { ...model.behaviours, properties } };
    for (const engine of ["compiled", "interpreter"] as const) {
      const { verdict } = await examine(narrowed, { engine, deadlock: false });
      expect(verdict.properties).toMatchObject([{ name: property, verdict: expected }]);
    }
  });
});

it.each([
  ["gateway", "four", "KeepsInstances"],
  ["jobs", "two", "Ends"],
])("the bounds of the released %s hid a violation", { tags: "slow" }, async (name, config, property) => {
  const textIn = (folder: string): string => readFileSync(`${folder}/${name}.spec`, "utf8");
  const edits: readonly Edit[] = [
    [textIn("models"), textIn("released/9312cc89/models")],
    [textIn("models/guarded"), textIn("released/a2a68938/models/guarded")],
  ];
  const model = modelOf(`models/guarded/${name}.spec`, { config, edits });
  expect(await judge(model, { only: [property] })).toBe(`violates ${property}`);
});
