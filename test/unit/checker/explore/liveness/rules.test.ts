/** The rules of fairness, pausing and bounds, each by a model of its own; and that the tests notice when one is broken. */
import { mkdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { build } from "esbuild";
import { describe, expect, it } from "vitest";
import { check, summary } from "./check.ts";
import { rules } from "./rules.ts";

const root = path.resolve(import.meta.dirname, "../../../../..");

describe("fairness and pausing", () => {
  it.each(rules.map((rule) => [rule.rule, rule] as const))("%s", async (_name, { text, expected }) => {
    expect(summary(await check(text, { engine: "interpreter" }))).toBe(expected);
    expect(summary(await check(text))).toBe(expected);
    expect(summary(await check(text, { exact: true }))).toBe(expected);
  });
});

/** What is changed in the sources, and the rule that must notice. */
const mutants: readonly {
  readonly name: string;
  readonly rule: string;
  readonly changes: readonly (readonly [file: string, from: string, to: string])[];
}[] = [
  {
    name: "fairness met by a state instead of an edge",
    rule: "a fairness condition is met by an edge inside of the cycle, not by its states",
    changes: [["fairness-checker.ts", "staying > 0 && ", ""]],
  },
  {
    name: "the step that changes nothing is dropped",
    rule: "every state has a step that changes nothing: a behaviour may stop",
    changes: [
      ["fairness-checker.ts", "#recordTransitions(stutterMoves,", "#recordTransitions([],"],
      ["region.ts", "moves.length > 0 &&", "moves.length > 1e9 &&"],
    ],
  },
  {
    name: "enabledness is computed after a constraint has pruned",
    rule: "under a constraint, what is enabled is what would be without it",
    changes: [
      ["fairness-checker.ts", "strictly |= bits;", "if (graph.target(step) !== 0) strictly |= bits;"],
      ["region.ts", "else if (target === 0) isCut = true;", "else if (target === 0) continue;"],
    ],
  },
  {
    name: "strong fairness is taken for weak",
    rule: "a fairness condition is met by an edge inside of the cycle, not by its states",
    changes: [["fairness-checker.ts", 'if (strength === "weak") add', "add"]],
  },
  {
    name: "a step that changes nothing counts as a fair one",
    rule: "a step that changes nothing is no fair step",
    changes: [
      ["fairness-checker.ts", "if (!graph.changes(state, step)) continue;", ""],
      ["fairness-checker.ts", " && graph.changes(state, step)", ""],
      ["region.ts", 'if (acceptance !== "unknown") return;', ""],
    ],
  },
  {
    name: "a promise may be put off for ever",
    rule: "what is put off for ever is no promise kept",
    changes: [["automaton.ts", "((untils[at] as bigint) & without) === 0n", "true"]],
  },
  {
    name: "what is the same for all members is taken to be so although a sequence has an order",
    rule: "members that stand in a row are not the same",
    changes: [["symmetry.ts", 'node.kind === "sequenceOf" &&', "false &&"]],
  },
  {
    name: "where a behaviour could stay is found without what bounds cut",
    rule: "what only a bound holds up is told, also of one case out of many",
    changes: [["fair-core.ts", 'this.#conditions, stop, "loosely"', "this.#conditions, stop"]],
  },
];

describe("a broken rule is noticed", () => {
  it.each(mutants.map((mutant) => [mutant.name, mutant] as const))("%s", async (name, { rule, changes }) => {
    const wanted = rules.find((item) => item.rule === rule);
    if (!wanted) throw new Error(`there is no rule "${rule}"`);
    const outfile = path.join(root, "node_modules/.cache", `mutant-${name.replaceAll(" ", "-")}-${process.pid}.mjs`);
    mkdirSync(path.dirname(outfile), { recursive: true });
    const changed = new Set<string>();
    await build({
      entryPoints: [path.join(root, "test/unit/checker/explore/liveness/check.ts")],
      bundle: true,
      platform: "node",
      format: "esm",
      packages: "external",
      outfile,
      logLevel: "silent",
      plugins: [
        {
          name: "mutant",
          setup: ({ onLoad }) => {
            onLoad(
              { filter: /src\/(language\/ir|checker\/explore\/liveness)\/[a-z/-]+\.ts$/ },
              async ({ path: file }) => {
                let contents = await readFile(file, "utf8");
                for (const [which, from, to] of changes) {
                  if (path.basename(file) !== which) continue;
                  if (!contents.includes(from)) throw new Error(`${which} no longer contains ${from}`);
                  contents = contents.replace(from, to);
                  changed.add(`${which} ${from}`);
                }
                return { contents, loader: "ts" };
              },
            );
          },
        },
      ],
    });
    expect(changed.size).toBe(changes.length);
    const mutant = (await import(outfile)) as { check: typeof check; summary: typeof summary };
    const found = await mutant.check(wanted.text).then(mutant.summary, (problem: Error) => {
      // An outdated snippet that merely crashes is not the intended bug.
      if (problem instanceof ReferenceError || problem instanceof TypeError) throw problem;
      return problem.message;
    });
    expect(found).not.toBe(wanted.expected);
  });
});
