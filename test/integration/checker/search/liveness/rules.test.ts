/**
 * Tests each rule of fairness, stuttering and bounds on its own model, and checks that these models detect bugs planted
 * in the source.
 */
import { mkdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import path from "node:path";
import { build } from "esbuild";
import { describe, expect, it } from "vitest";
import { check, summary } from "../../../../unit/checker/search/liveness/check.ts";
import { rules } from "./rules.ts";

const root = path.resolve(import.meta.dirname, "../../../../..");

describe("fairness and stuttering", () => {
  it.each(rules.map((rule) => [rule.rule, rule] as const))("%s", async (_name, { text, expected }) => {
    expect(summary(await check(text, { engine: "interpreter" }))).toBe(expected);
    expect(summary(await check(text))).toBe(expected);
    expect(summary(await check(text, { exact: true }))).toBe(expected);
  });
});

/** The planted bugs, each with the rule whose model must detect it. */
const mutants: readonly {
  readonly name: string;
  readonly rule: string;
  readonly changes: readonly (readonly [file: string, from: string, to: string])[];
}[] = [
  {
    name: "fairness is satisfied by a state instead of an edge",
    rule: "a fairness condition is satisfied by an edge inside the cycle, not by its states",
    changes: [["fairness-checker.ts", "staying > 0 && ", ""]],
  },
  {
    name: "the stuttering step is dropped",
    rule: "every state has a stuttering step, so a behaviour may stop",
    changes: [
      ["fairness-checker.ts", "#recordTransitions(stutterMoves,", "#recordTransitions([],"],
      ["region.ts", "moves.length > 0 &&", "moves.length > 1e9 &&"],
    ],
  },
  {
    name: "enabledness is computed after pruning by a constraint",
    rule: "a constraint does not affect which actions are enabled",
    changes: [
      [
        "fairness-checker.ts",
        "if (graph.changes(state, step))",
        "if (graph.target(step) !== 0 && graph.changes(state, step))",
      ],
      ["region.ts", "else if (acceptsStuttering) return", "else if (target !== 0 && acceptsStuttering) return"],
    ],
  },
  {
    name: "strong fairness is treated as weak",
    rule: "a fairness condition is satisfied by an edge inside the cycle, not by its states",
    changes: [["fairness-checker.ts", 'if (strength === "weak") add', "add"]],
  },
  {
    name: "a stuttering step satisfies fairness",
    rule: "a stuttering step does not satisfy fairness",
    changes: [
      ["fairness-checker.ts", "if (graph.changes(state, step)) enabled", "enabled"],
      ["fairness-checker.ts", " && graph.changes(state, step)", ""],
      ["region.ts", 'if (acceptance !== "unknown") return;', ""],
    ],
  },
  {
    name: "an eventuality may be postponed forever",
    rule: "an eventuality that is postponed forever is not fulfilled",
    changes: [["automaton.ts", "((untils[at] as bigint) & without) === 0n", "true"]],
  },
  {
    name: "members in a sequence are treated as symmetric",
    rule: "members in a sequence are not symmetric",
    changes: [["symmetry.ts", 'node.kind === "sequenceOf" &&', "false &&"]],
  },
  {
    name: "the fair core lacks the states in which a behaviour stops",
    rule: "a behaviour that stops violates a property with many cases",
    changes: [["fair-core.ts", "    core.add(state);\n  }\n}", "  }\n}"]],
  },
];

describe("a planted bug is detected", { tags: "slow" }, () => {
  it.each(mutants.map((mutant) => [mutant.name, mutant] as const))("%s", async (name, { rule, changes }) => {
    const wanted = rules.find((item) => item.rule === rule);
    if (!wanted) throw new Error(`there is no rule "${rule}"`);
    const outfile = path.join(root, "node_modules/.cache", `mutant-${name.replaceAll(" ", "-")}-${process.pid}.mjs`);
    mkdirSync(path.dirname(outfile), { recursive: true });
    const changed = new Set<string>();
    await build({
      entryPoints: [path.join(root, "test/unit/checker/search/liveness/check.ts")],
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
              { filter: /src\/(language\/ir|checker\/search\/liveness)\/[a-z/-]+\.ts$/ },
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
