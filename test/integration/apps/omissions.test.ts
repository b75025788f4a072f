/** Crosses each thing that a verdict can leave out with each entry point: it must be named, and must fail no strict run. */

import { describe, expect, it } from "vitest";
import { slowIf } from "../../tiers.ts";
import { unwrapped } from "../../verdict-text.ts";
import { observe } from "./cli/jobs/fake-queue.ts";
import { argsOf, entryPoints, fieldsNamed, hostOf, projectOf, useProjects, without } from "./entry-points.ts";

useProjects();

const second = "invariant Second: not lamp.lit or lamp.lit";

/** `reaches` lists the kinds of check that have the omission. A history is checked against an object, and has no model. */
const sources = [
  {
    name: "a removal",
    model: second,
    variant: 'remove Second because "it is too strict"',
    text: "Second of Light (removed): it is too strict",
  },
  {
    name: "an exception",
    model: `satisfies Bright with { on = lamp.lit } except Shines because "it can be off"
theory Bright\nstate on: Bool\naxiom Shines: on\naxiom Either: on or not on`,
    text: "Shines of Bright: it can be off",
  },
  {
    name: "a `checks` clause",
    model: second,
    variant: "check default { } checks Defined, deadlock expect holds",
    text: "Second: not in the configuration's `checks`",
    // A proof has its own list of claims, and a log is checked against every property.
    reaches: without("history", "prove", "conform"),
  },
  {
    name: "an inferred quorum",
    model: "invariant Most: isQuorum({ i for i in 1..3 where i < 3 or lamp.lit })",
    text: "took 1..3 as the whole",
    reaches: without("history", "prove"),
  },
  {
    name: "another configuration",
    model: "check default { } expect holds\ncheck other { } expect holds",
    text: "configuration other: not selected",
    reaches: ["check"],
  },
];

const printed = async (args) => (await observe(args, hostOf())).output.replace(/\n {2,4}/g, " ");

describe.each(sources)("an omission from $name", (source) => {
  const { text, reaches = without("history") } = source;
  for (const { name, run, kinds, modes = [true] } of entryPoints)
    for (const kind of kinds.filter((one) => reaches.includes(one)))
      it(`in ${kind}, through ${name}`, slowIf(kind === "prove" || name === "the queue"), async () => {
        const { passes, omissions } = await run(kind, projectOf(source), modes[0]);
        expect({ passes, omissions }).toEqual({
          passes: true,
          omissions: expect.arrayContaining([expect.stringContaining(text)]),
        });
      });

  for (const kind of reaches)
    it(`in the text of ${kind}, where each such fact has an item`, slowIf(kind === "prove"), async () => {
      const args = argsOf(kind, projectOf(source), true);
      const output = await printed(args);
      expect(output.split(text)).toHaveLength(2);
      const json = JSON.parse((await observe([...args, "--json"], hostOf())).output);
      const { notChecked } = json;
      expect(notChecked.filter(({ name, reason }) => `${name}: ${reason}`.includes(text))).toHaveLength(1);
      for (const fact of fieldsNamed("leftOut", json).filter((one) => one.includes(": ")))
        expect(
          notChecked.filter(({ reason }) => fact.includes(reason)),
          fact,
        ).not.toEqual([]);
    });

  if (reaches.includes("conform"))
    it("in a service's own log", async () => {
      const { spec, service, mapping } = projectOf(source);
      const args = ["conform", spec, service, "--map", mapping];
      expect(await printed(args)).toContain(text);
      const { exit, notChecked } = JSON.parse((await observe([...args, "--json"], hostOf())).output);
      expect([exit, notChecked.map(({ name, reason }) => `${name}: ${reason}`).join()]).toEqual([
        0,
        expect.stringContaining(text),
      ]);
    });
});

it("omissions with one reason share a line, and each has its own item", async () => {
  const names = Array.from({ length: 40 }, (_, at) => `P${at}`);
  const project = projectOf({
    model: names.map((name) => `invariant ${name}: lamp.lit or not lamp.lit`).join("\n"),
    variant: "check default { } checks Defined, deadlock expect holds",
  });
  const args = argsOf("check", project);
  expect(await printed(args)).toContain("properties: 1 that cannot be false, 40 not in `checks`");
  expect(unwrapped(await printed([...args, "--verbose"]))).toContain(`${names.join(", ")}: not in the`);
  const { notChecked } = JSON.parse((await observe([...args, "--json"], hostOf())).output);
  expect(notChecked.map(({ name }) => name)).toEqual(["invariant Defined", ...names]);
});

it("a family lists an omission once, however many members have it", async () => {
  const project = projectOf({
    config: "sizes",
    model: `${second}\nparam N = 0`,
    variant: 'remove Second because "too strict"\ncheck sizes for N in 0..3 { } expect holds',
  });
  const { notChecked } = JSON.parse((await observe([...argsOf("check", project), "--json"], hostOf())).output);
  expect(notChecked).toEqual([
    { suite: "Dimmed (sizes)", name: "Second of Light (removed)", reason: "too strict" },
    { suite: "Dimmed (sizes)", name: "invariant Defined", reason: "cannot be false at these sizes" },
  ]);
});

it("the total of several searches names the model's omission once", async () => {
  const project = projectOf({ ...sources[0], definition: "searches: { one: {}, two: {} }" });
  expect((await printed(argsOf("compare", project))).split(sources[0].text)).toHaveLength(2);
});

it("each search has the model's omission on its own page of the HTML report", async () => {
  const project = projectOf({ ...sources[0], definition: "searches: { one: {}, two: {} }" });
  const { run } = entryPoints.find(({ name }) => name === "the HTML report");
  expect((await run("compare", project, true)).omissions).toContain(sources[0].text);
});

it("a `checks` clause is not blamed for a property that it lists, and an expected violation excludes", async () => {
  const model = "invariant Dark: not lamp.lit\ncheck default { } checks Defined, Dark expect violates Dark";
  const output = await printed([projectOf({ model }).spec, "--all"]);
  expect(output).toContain("as expected");
  expect(output).not.toContain("not in the configuration's");
});

it("a property that a mapping ignores has one item, with the mapping's reason", async () => {
  const { spec, service, mapping } = projectOf({ mapped: 'properties: { Defined: { ignore: "it is known" } }' });
  const { notChecked } = JSON.parse(
    (await observe(["conform", spec, service, "--map", mapping, "--json"], hostOf())).output,
  );
  expect(notChecked.filter(({ name }) => name.includes("Defined"))).toMatchObject([{ reason: "it is known" }]);
});

describe("explore", () => {
  const model = `${second}\nreachable Lit: lamp.lit\nproperty Dark: always not lamp.lit`;
  const operations = `nodes: undefined, operations: { light: ({ db }) => db.set("lit", 1) },
    as: ({ db }) => new Map([["key", { lamp: { lit: db.has("lit") } }]])`;

  it.each([
    ["a pass", "", [], 0, []],
    ["an inconclusive search", "", ["--max-states", "1"], 3, []],
    ["a pass of operations", operations, [], 0, ["properties across keys"]],
  ])("names the properties that it does not evaluate in %s", async (_, system, flags, code, more) => {
    const args = [...argsOf("explore", projectOf({ ...sources[0], model, system })), ...flags, "--json"];
    const { exit, notChecked } = JSON.parse((await observe(args, hostOf())).output);
    const names = expect.arrayContaining(["Second of Light (removed)", "Dark", "Lit", ...more]);
    expect([exit, notChecked.map(({ name }) => name)]).toEqual([code, names]);
  });
});
