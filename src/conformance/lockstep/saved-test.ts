/**
 * A parting as a test of the user's own project: the same call of `lockstep`, which takes one way only. It runs under vitest and
 * `node --test`, takes milliseconds, and is red until the code is repaired.
 */
import type { Options } from "../protocol/definition/index.ts";

export interface SavedTest {
  readonly runner: "vitest" | "node:test";
  readonly title: string;
  /** The card, without colours: it becomes a comment. */
  readonly card: string;
  /** The definition, as the test imports it; and a model, in place of its own or of a definition. */
  readonly code: { readonly definition: string; readonly model?: string } | { readonly model: string };
  /** By kind of process, commands of programs that play it. */
  readonly programs?: { readonly [kind: string]: string };
  readonly options: Pick<Options, "config" | "set">;
  readonly way: readonly string[];
}

/** Increase it when the texts of `replay.ts` change, and keep reading the older ones. Tests without a format have version 1. */
const replayVersion = 1;
const replayFormat = `lockstep/replay/${replayVersion}`;

/** Why a saved test with this `replayFormat` cannot be run. */
export function problemWithReplayFormat(format: unknown = replayFormat): string | undefined {
  const version = typeof format === "string" ? /^lockstep\/replay\/([1-9]\d*)$/.exec(format)?.[1] : undefined;
  if (version === undefined)
    return `\`${String(format)}\` is not a format of saved tests; this version of Lockstep reads \`${replayFormat}\``;
  if (Number(version) <= replayVersion) return undefined;
  return `this test was saved in the format \`${format}\` by a newer version of Lockstep, and this version reads \`${replayFormat}\`; upgrade Lockstep, or save the test again with \`--test-out\``;
}

export function savedTestText({ runner, title, card, code, programs = {}, options, way }: SavedTest): string {
  const text = (value: unknown) => JSON.stringify(value);
  const isDefinition = "definition" in code;
  const model = code.model === undefined ? "" : text(code.model);
  const whole = model === "" ? "definition" : `{ ...definition, model: ${model} }`;
  const played = Object.entries(programs).map(([kind, command]) => `${kind}: program(${text(command)})`);
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  return `/**
 * Saved by \`check lockstep\`. It is red until the code is repaired:
 *
${card
  .replaceAll("*/", "* /")
  .split("\n")
  .map((line) => ` * ${line}`.trimEnd())
  .join("\n")}
 */
import { lockstep${played.length > 0 ? ", program" : ""} } from "lockstep";
import { test } from ${text(runner)};
${isDefinition ? `import definition from ${text(code.definition)};\n` : ""}
test(${text(title)}, () =>
  lockstep(${isDefinition ? whole : model}, {${played.length > 0 ? ` ${played.join(", ")} ` : ""}}, {
${given.map(([name, value]) => `    ${name}: ${text(value)},\n`).join("")}    replayFormat: ${text(replayFormat)},
    replay: [
${way.map((step) => `      ${text(step)},\n`).join("")}    ],
  }));
`;
}
