/**
 * Runs tests of `explore` and of purity again in other spellings, together with the modules that they write, and
 * requires that nothing which was reported becomes a pass. Their own assertions quote names and lines, so they are ignored.
 */
import { createRequire } from "node:module";
import path from "node:path";
import { runInThisContext } from "node:vm";
import { buildSync } from "esbuild";
import { expect, it, onTestFinished, vi } from "vitest";
import { sfc32 } from "../../../src/base/random/index.ts";
import * as library from "../../../src/index.ts";
import { bucketOf, type Sample } from "../../sample.ts";
import { failureOf } from "../../unit/conformance/compare/failure.ts";
import * as outcomes from "../../unit/explore/outcomes.ts";
import { project } from "./project.ts";
import { respellings } from "./respell.ts";

/** The standard sample has the files whose cases depend on the inspection of code, and one spelling of each case. */
const standardFiles = [
  "integration/explore/shared-state",
  "integration/explore/globals",
  "integration/explore/scenario-mistakes",
  "unit/explore/stores",
  "unit/conformance/compare/purity",
  "integration/conformance/compare/hidden-state",
];
const furtherFiles = [
  "integration/explore/modules",
  "integration/explore/explore",
  "integration/explore/large-searches",
  "integration/explore/event-loop",
];

/** What one search has found: a reason not to pass, or else the number of different ends, if the case collects them. */
type Finding = "reported" | number;

interface Case {
  readonly name: string;
  run(): Promise<readonly Finding[]>;
}

/** Stands in for `expect`: it has every property, and every call succeeds. */
const inert = new Proxy(() => {}, { get: (_, key) => (key === "then" ? undefined : inert), apply: () => inert });

/** Evaluates a test file in another spelling, and returns its tests. */
function casesOf(name: string, respell: (text: string) => string): readonly Case[] {
  const file = path.resolve(import.meta.dirname, `../../${name}.test.ts`);
  const cases: Case[] = [];
  const searches: Promise<Finding>[] = [];
  const recording =
    (search, findingOf) =>
    (...given) => {
      const result = search(...given);
      searches.push(result.then(findingOf, () => "reported"));
      return result;
    };
  function register(name: string, body: () => unknown): void {
    async function run() {
      // A case may fail on the rejection of a search, which has been recorded.
      await Promise.resolve()
        .then(body)
        .catch(() => {});
      return Promise.all(searches.splice(0));
    }
    cases.push({ name, run });
  }
  // Options, such as tags, may stand before the body.
  const bodyAmong = (given) => given.find((one) => typeof one === "function");
  const withEach = (declare) =>
    Object.assign((title, ...rest) => declare(title, bodyAmong(rest)), {
      each:
        (rows) =>
        (title, ...rest) => {
          for (const [at, row] of rows.entries())
            declare(`${title} (row ${at + 1})`, () => bodyAmong(rest)(...[row].flat()));
        },
    });
  const outcomeOf = recording(outcomes.outcomeOf, ({ verdict }) => (verdict === "holds" ? 0 : "reported"));
  const lockstep = { ...library, explore: recording(library.explore, () => 0) };
  const respellFile = ([name, text]) => [name, /\.[cm]?js$/.test(name) ? respell(text) : text];
  /** How the test file imports a module that this file imports as `own`. */
  const specifierOf = (own: string) =>
    path.relative(path.dirname(file), path.resolve(import.meta.dirname, own)).replace(/^(?!\.)/, "./");
  const standIns = {
    vitest: { it: withEach(register), describe: withEach((_, body) => body()), expect: inert, vi, onTestFinished },
    lockstep,
    [specifierOf("../../../src/index.ts")]: lockstep,
    [specifierOf("../../unit/conformance/compare/failure.ts")]: {
      failureOf: recording(failureOf, (text) => (text === "nothing was found" ? 0 : "reported")),
    },
    [specifierOf("./project.ts")]: {
      project: (files) => project(Object.fromEntries(Object.entries(files).map(respellFile))),
    },
    [specifierOf("../../unit/explore/outcomes.ts")]: {
      ...outcomes,
      outcomeOf,
      counterexampleOf: async (options) => (await outcomeOf(options)).counterexample,
      endsOf: recording(outcomes.endsOf, (ends) => ends.length),
    },
  };
  const { outputFiles } = buildSync({
    entryPoints: [file],
    bundle: true,
    write: false,
    platform: "node",
    packages: "external",
    external: Object.keys(standIns),
    supported: { "dynamic-import": false },
    tsconfigRaw: {},
    logLevel: "error",
  });
  const text = `(function (require) { "use strict"; ${respell(`(() => {${outputFiles[0].text}})()`)}\n})`;
  const real = createRequire(file);
  const require = (specifier: string) =>
    specifier in standIns ? { __esModule: true, ...standIns[specifier] } : real(specifier);
  runInThisContext(text, { filename: project({ "cases.cjs": text }) })(Object.assign(require, real));
  return cases;
}

export function respellingTests(sample: Sample): void {
  const files = sample.isExtended ? [...standardFiles, ...furtherFiles] : standardFiles;
  for (const file of files)
    it(`no other spelling turns a case of ${file} into a pass`, async () => {
      const next = sfc32([sample.seed(1), bucketOf(file, 1000), 7], 12);
      const toss = () => next() % 2 === 0;
      const { minified, aliased, transpiled } = respellings;
      const combined = (text: string) => minified(transpiled(aliased(text, toss), toss), toss);
      const variants = Object.entries({ ...respellings, combined }).map(
        ([how, respell]) => [how, casesOf(file, (text) => respell(text, toss))] as const,
      );
      const lost: string[] = [];
      let compared = 0;
      for (const [index, { name, run }] of casesOf(file, (text) => text).entries()) {
        const expected = await run();
        if (expected.every((finding) => finding === 0)) continue;
        for (const [how, cases] of sample.isExtended ? variants : [variants[next() % variants.length]]) {
          const actual = await cases[index].run();
          const isKept = (finding: Finding, at: number) => actual[at] === "reported" || actual[at] === finding;
          if (!expected.every(isKept)) lost.push(`${name}, ${how}: [${expected}] became [${actual}]`);
          compared++;
        }
      }
      expect(lost).toEqual([]);
      expect(compared).toBeGreaterThan(4);
    });
}
