/**
 * Checks the models' own expectations: each configuration has its expected verdict and no warning, the scenarios pass,
 * and each theory is satisfied by one model and violated by another. The `deep` configurations are in the extended tier.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { expectsAllToHold, expectsAxiomViolation } from "../../../src/apps/cli/check/examples.ts";
import { axiomsOf } from "../../../src/checker/driver/index.ts";
import { configurations } from "../../../src/language/ir/index.ts";
import { type MappingDeclaration, parse } from "../../../src/language/syntax/index.ts";
import { runLine } from "../../integration/apps/cli/option-effects.ts";
import { exploreFast, firedFast } from "./compiled.ts";
import { models, specs } from "./expectations.ts";
import { configurationsOf, machineOf, modelOf, nameOf, root, unitOf } from "./model.ts";

const scenarios = models.flatMap((path) => modelOf(path, { config: "default" }).runs.map(({ name }) => [path, name]));

it.each(scenarios)("%s passes the scenario %s", async (path, name) => {
  const { exit, output } = await runLine(`${path} --scenario ${name}`, {});
  expect(exit, output).toBe(0);
});

describe.each([...models, ...["components", "known-bugs", "proofs"].flatMap((folder) => specs(`models/${folder}`))])(
  "%s",
  (path) => {
    it("meets every expectation, without a warning or advice", { tags: "slow" }, async () => {
      expect(configurationsOf(path).filter(({ outcomes }) => outcomes.length === 0)).toEqual([]);
      const { exit, output } = await runLine(`${path} --all --strict --json -w 1`, {});
      const checks: readonly { verdict: string }[] = JSON.parse(output).checks;
      expect({ exit, failed: checks.filter(({ verdict }) => verdict !== "holds") }).toEqual({ exit: 0, failed: [] });
      // These variants exist to check progress without such a cut, so they may not even accept one.
      if (path.startsWith("models/guarded/")) expect(output).not.toContain('"heldUp"');
    });
  },
);

describe("models/raft.spec default", () => {
  it("allows two messages in flight, while variants inherit one", () => {
    const inFlight = (path: string) =>
      modelOf(path, { config: "default" }).parameters.find(({ name }) => name === "InFlight")?.shown;
    expect(inFlight("models/raft.spec")).toBe("2");
    expect(inFlight("models/raft-membership.spec")).toBe("1");
  });
});

describe("models/raft.spec small", () => {
  it("holds, and is small enough for the interpreter", async () => {
    const { verdict, states } = await exploreFast("models/raft.spec");
    expect(verdict).toBe("holds");
    expect(states).toBeGreaterThanOrEqual(20_000);
    expect(states).toBeLessThanOrEqual(200_000);
  });

  it("exercises every action, handler and fault", { tags: "slow" }, async () => {
    const fired = await firedFast(machineOf("models/raft.spec"));
    expect(fired).toEqual(new Set(modelOf("models/raft.spec").actions.map(nameOf)));
    for (const name of [
      "Server.timeout",
      "Server.clientRequest",
      "Server.on AppendEntriesResponse",
      "Server.apply",
      "Server.restart",
      "lose",
    ])
      expect(fired).toContain(name);
  });
});

describe("models/raft.spec deep", () => {
  it("has three terms, two entries, two values, a crash, and unlimited message loss", () => {
    const { parameters, faults } = modelOf("models/raft.spec", { config: "deep" });
    const value = (name: string) => Number(parameters.find((parameter) => parameter.name === name)?.shown);
    expect(value("MaxTerm")).toBeGreaterThanOrEqual(3);
    expect(value("MaxLog")).toBeGreaterThanOrEqual(2);
    expect(value("Values")).toBeGreaterThanOrEqual(2);
    expect(faults.map(({ kind, total }) => [kind, total])).toEqual(
      expect.arrayContaining([
        ["crash", 1],
        ["loss", undefined],
      ]),
    );
  });
});

describe("the theories in spec/", () => {
  const theories = specs("spec").flatMap(
    (path) => parse({ path, text: readFileSync(join(root, path), "utf8") }).value?.units ?? [],
  );
  const units = [...models, ...specs("models/known-bugs")].map(unitOf);

  // This test uses the `expect` clauses; `test/e2e/docs/traceability.test.ts` checks the actual verdicts.
  it.each(theories.map((theory) => [theory.name.text, theory] as const))(
    "%s has a model that satisfies it and one that does not, or says why there is none",
    (name, theory) => {
      const axioms = axiomsOf(theory).map((axiom) => axiom.name.text);
      const checksWhere = (fits: (claim: MappingDeclaration) => boolean) =>
        units
          .filter(({ declarations }) =>
            declarations.some((one) => one.kind === "satisfies" && one.target.text === name && fits(one)),
          )
          .flatMap(configurations)
          .filter((check) => check.name !== "deep");
      const satisfies = checksWhere(({ only, except }) => !only && except.length === 0).some((check) =>
        expectsAllToHold(check, axioms),
      );
      const violates = checksWhere(() => true).some((check) => expectsAxiomViolation(check, axioms));
      const isExcused = (verb: string) => theory.doc?.includes(`No model ${verb} it:`);
      expect({ satisfies, violates }).toEqual({ satisfies: !isExcused("satisfies"), violates: !isExcused("violates") });
    },
  );

  it("cite their source articles", { tags: "slow" }, () => {
    const titles = [
      "Day 49: 高级分布式系统语义分析",
      "分布式系统深度分析",
      "06-软件架构理论体系-分布式系统理论",
      "分布式架构理论",
      "Rust分布式系统深度分析 2025版",
    ];
    for (const path of models) {
      const { cites, properties } = modelOf(path);
      expect(cites.length).toBeGreaterThan(0);
      if (properties.some(({ theory }) => theory !== undefined))
        expect(cites.some(({ texts }) => titles.includes(texts[0] ?? ""))).toBe(true);
      for (const property of properties.filter(({ theory }) => theory !== undefined))
        expect(property.cites.every(({ texts }) => titles.includes(texts[0] ?? ""))).toBe(true);
    }
  });
});
