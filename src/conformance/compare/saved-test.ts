/**
 * Generates a regression test for a divergence, for the user's own project. It calls `lockstep` with a single path to
 * replay, runs under vitest or `node --test` in milliseconds, and fails until the code is fixed.
 */
import type { Options } from "../protocol/definition/index.ts";

export interface SavedTest {
  readonly runner: "vitest" | "node:test";
  /** The counterexample report without colours, which becomes a comment. */
  readonly report: string;
  /** The import path of the definition, and a model that overrides the definition's or is used without one. */
  readonly code: { readonly definition: string; readonly model?: string } | { readonly model: string };
  /** For each process type, the command of the program that implements it. */
  readonly programs?: { readonly [kind: string]: string };
  /** For each process type, the variables to leave uncompared, where the definition does not say so already. */
  readonly uncompared?: { readonly [kind: string]: readonly string[] };
  /** Set for a definition with `system`, with all its uncompared variables if the command has added any. */
  readonly system?: { readonly uncompared: readonly string[] | undefined } | undefined;
  readonly options: Pick<Options, "search" | "config" | "set" | "grow" | "strict" | "accept" | "sequences">;
  /** One test is written for each. */
  readonly failures: readonly { readonly title: string; readonly steps: readonly string[] }[];
}

/** Increase it when the texts of `replay.ts` change, and keep reading the older ones. Tests without a format have the texts of version 1. */
const replayVersion = 2;
const replayFormat = `lockstep/replay/${replayVersion}`;
/** The same for the calls of a definition with `system`. */
const callsVersion = 4;
const callsFormat = `lockstep/calls/${callsVersion}`;
/** A real system may need longer than a test runner allows by default. Each of its calls has a limit of its own. */
const systemTestMilliseconds = 600_000;

/** Whether a test was saved when matching was inferred by default. Its steps may be impossible under exact matching. */
export const predatesExactMatching = (format: unknown): boolean => format === "lockstep/replay/1";

/** Returns an error message if a saved test with this `replayFormat` cannot be run. */
export function validateReplayFormat(format: unknown = replayFormat): string | undefined {
  const [, kind, version] = (typeof format === "string" && /^lockstep\/(replay|calls)\/([1-9]\d*)$/.exec(format)) || [];
  if (version === undefined)
    return `\`${String(format)}\` is not a format of saved tests; this version of Lockstep reads \`${replayFormat}\``;
  const latest = kind === "calls" ? callsVersion : replayVersion;
  if (Number(version) <= latest) return undefined;
  const known = `lockstep/${kind}/${latest}`;
  return `this test was saved in the format \`${format}\` by a newer version of Lockstep, and this version reads \`${known}\`; upgrade Lockstep, or save the test again with \`--test-out\``;
}

export function savedTestText(test: SavedTest): string {
  const { runner, report, code, programs = {}, uncompared = {}, system, options, failures } = test;
  const text = (value: unknown) => JSON.stringify(value);
  const isDefinition = "definition" in code;
  const model = code.model === undefined ? "" : text(code.model);
  const replaced = [
    ...(model === "" ? [] : [`model: ${model}`]),
    ...(system?.uncompared ? [`system: { ...definition.system, uncompared: ${text(system.uncompared)} }`] : []),
  ];
  const whole = replaced.length === 0 ? "definition" : `{ ...definition, ${replaced.join(", ")} }`;
  const entries = Object.keys({ ...programs, ...uncompared }).map((kind) => {
    const process = kind in programs ? `program(${text(programs[kind])})` : `definition.processes.${kind}`;
    return `${kind}: ${kind in uncompared ? `{ ...${process}, uncompared: ${text(uncompared[kind])} }` : process}`;
  });
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  const tests = failures.map(
    ({ title, steps }) => `
test(${text(title)}, ${system ? `{ timeout: ${systemTestMilliseconds} }, ` : ""}() =>
  lockstep(${isDefinition ? whole : model}, {${entries.length > 0 ? ` ${entries.join(", ")} ` : ""}}, {
${given.map(([name, value]) => `    ${name}: ${text(value)},\n`).join("")}    replayFormat: ${text(system ? callsFormat : replayFormat)},
    replay: [
${steps.map((step) => `      ${text(step)},\n`).join("")}    ],
  }));
`,
  );
  return `/**
 * Saved by Lockstep. ${tests[1] ? "These tests fail" : "This test fails"} until the code is fixed:
 *
${report
  .replaceAll("*/", "* /")
  .split("\n")
  .map((line) => ` * ${line}`.trimEnd())
  .join("\n")}
 */
import { lockstep${Object.keys(programs).length > 0 ? ", program" : ""} } from "lockstep";
import { test } from ${text(runner)};
${isDefinition ? `import definition from ${text(code.definition)};\n` : ""}${tests.join("")}`;
}
