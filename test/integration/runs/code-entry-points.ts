/** Sends one definition through the command, the library and MCP, for the tests of `compare` and `simulate`. */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeAll, expect } from "vitest";
import { main } from "../../../src/apps/cli/main.ts";
import { answerCall } from "../../../src/apps/mcp/run-call.ts";
import { commandTools } from "../../../src/apps/mcp/tools.ts";
import { type CheckItem, lockstep, simulate } from "../../../src/index.ts";
import { observe } from "../apps/cli/jobs/fake-queue.ts";
import { hostOf } from "../apps/entry-points.ts";

type Command = "compare" | "simulate";

export interface Case {
  readonly title: string;
  /** The properties of the definition, apart from `model`. */
  readonly definition: string;
  readonly model?: string;
  readonly flags?: readonly string[];
  readonly options?: object;
  /** The arguments of the MCP tool, if they differ from `options`. `null` if the tool has no such argument. */
  readonly tool?: object | null;
  readonly exit: number;
  /** A part of the command's text, and of the library's error. */
  readonly says?: string;
}

export const counter = `model Counter
param Max = 2
process Box as box {
  volatile n: 0..Max = 0
  action add when n < Max { n := n + 1 }
  action clear { n := 0 }
}
invariant Small: box.n <= Max
`;

/** The code of `counter`. It adds while `condition` holds, and runs `statement` in each step. */
export const processes = ({ condition = "n < Max", statement = "" } = {}): string => `processes: { Box: {
  recover: () => ({ n: 0 }),
  step({ n }, { type }, { parameters: { Max } }) {
    ${statement};
    if (type === "clear") return { state: { n: 0 } };
    if (type === "add" && ${condition}) return { state: { n: n + 1 } };
  },
} }`;

export const system = (condition = "box.n < box.Max"): string => `system: {
  start: ({ Max }) => ({ n: 0, Max }),
  actions: { add(box) { if (${condition}) box.n++; }, clear(box) { box.n = 0; } },
  shows: ({ n }) => ({ n }),
  randomCalls: 20,
}`;

let home = "";

/** Gives the calling test file a folder for its cases. */
export function useCases(): void {
  beforeAll(() => {
    home = mkdtempSync(join(tmpdir(), "lockstep-runs-"));
    return () => rmSync(home, { recursive: true });
  });
}

function fileOf({ definition, model = counter }: Pick<Case, "definition" | "model">): string {
  const folder = mkdtempSync(join(home, "case-"));
  const [spec, file] = [join(folder, "counter.spec"), join(folder, "box.mjs")];
  writeFileSync(spec, model);
  writeFileSync(file, `export default { model: ${JSON.stringify(spec)}, ${definition} };`);
  return file;
}

export const definitionOf = async (given: Pick<Case, "definition" | "model">) =>
  (await import(pathToFileURL(fileOf(given)).href)).default;

/** The library does not know the file after which the command names the code, and advice names options in each syntax. */
const outlineOf = (items: readonly Partial<CheckItem>[] = []) =>
  items.map(({ suite, name, verdict, rule }) => [/search .*/.exec(suite ?? "")?.[0], name, verdict, rule]);

const listsOf = ({ checks, notChecked }: { checks?: CheckItem[]; notChecked?: CheckItem[] }) => ({
  checks: outlineOf(checks),
  notChecked: outlineOf(notChecked),
});

const flat = (text: string): string => text.replace(/\s+/g, " ");

export async function expectAgreement(command: Command, given: Case): Promise<void> {
  const { flags = [], options = {}, tool = options, exit, says = "" } = given;
  const file = fileOf(given);
  const text = await observe([command, file, ...flags], hostOf());
  expect(text.exit, text.output + text.errors).toBe(exit);
  expect(flat(text.output + text.errors)).toContain(says);
  if (exit === 15) expect(text.output).not.toMatch(/✓|conforms|passes \d|no difference/);
  const json = JSON.parse((await observe([command, file, ...flags, "--json"], hostOf())).output);
  expect(json.exit).toBe(exit);

  const { default: definition } = await import(pathToFileURL(file).href);
  const call = command === "compare" ? lockstep(definition, {}, options) : simulate(definition, options);
  const outcome = await call.catch((error) => error);
  expect(outcome instanceof Error, outcome.message).toBe(exit !== 0);
  if (exit !== 0) expect(flat(outcome.message)).toContain(says);
  if (exit >= 150) return;
  expect(listsOf(outcome)).toEqual(listsOf(json));
  if (exit !== 0) expect(listsOf(outcome.result)).toEqual(listsOf(json));

  if (tool === null) return;
  const { use, input } = commandTools[command === "compare" ? "lockstep" : command];
  const answers: Parameters<typeof listsOf>[0][] = [];
  const asked = { ...use(input.parse({ protocol: file, ...tool })), suggestSeconds: 0 };
  await answerCall(asked, main, hostOf(), async ({ answer }) => void answers.push(answer));
  const answer = answers.at(-1)!;
  const problemsOf = ({ checks = [] }) => outlineOf(checks).filter(([, , verdict]) => verdict === "violated");
  expect(problemsOf(answer)).toEqual(problemsOf(json));
  // After a violation, MCP leaves out what was not checked.
  if (exit === 12) return;
  expect(outlineOf(answer.notChecked).map(([, name]) => name)).toEqual(
    listsOf(json).notChecked.map(([, name]) => name),
  );
}

/** Pastes the `accept` line of a case's warnings into its definition, which must then pass. Returns the line. */
export async function expectAcceptance(command: Command, given: Case): Promise<string> {
  const { output, errors } = await observe([command, fileOf(given), ...(given.flags ?? [])], hostOf());
  const [, line = ""] = /(?:to accept it, add:|^ {2}accept) +(.*)/m.exec(output + errors) ?? [];
  await expectAgreement(command, { ...given, definition: `${given.definition}, ${line}`, exit: 0, says: "" });
  return line;
}
