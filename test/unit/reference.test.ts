/** Tests that the generated reference is current, and that `explain` knows every option, exit code and term. */
// @module-tag essential
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { main } from "../../src/apps/cli/main.ts";
import { databaseTerms } from "../../src/apps/help/database-terms.ts";
import { glossary } from "../../src/apps/help/glossary.ts";
import { explainTopic } from "../../src/apps/mcp/explain.ts";
import { optionTable } from "../../src/base/options/index.ts";
import { rules } from "../../src/base/source/index.ts";
import { exitCodes, verdictTerms } from "../../src/output/report/index.ts";
import { referencePages } from "../reference/pages.ts";
import { createFakeHost } from "./apps/cli/fake-host.ts";
import { createHostWithManual } from "./apps/cli/manual-host.ts";

it("has the current reference pages", () => {
  for (const [path, text] of referencePages())
    expect(readFileSync(path, "utf8") === text, `${path} is outdated; run \`npm run reference\``).toBe(true);
});

/** Has only the pages that define something, because each lookup reads all pages. */
const host = createFakeHost(
  new Map(
    [...createHostWithManual().files].filter(([path]) => /reference\/(?:commands|library-options)\.md/.test(path)),
  ),
);
const answerTo = (topic: string) => {
  const { verdict, report } = explainTopic(topic, host);
  return verdict === "rejected" ? "" : report.join("\n");
};
const options = Object.entries(optionTable).flatMap(([command, specs]) =>
  Object.entries(specs).map(([name, spec]) => ({ command, name, ...spec })),
);

it("explains every visible flag", () => {
  const flags = options.filter(({ flag, help }) => flag && help);
  const missing = flags.filter(({ command, flag }) => !answerTo(/--\S+/.exec(flag)[0]).includes(`${command} ${flag}`));
  expect(missing).toEqual([]);
});

it("explains every option of the library with its doc comment", () => {
  const typeOf = (command) =>
    command === "compare" ? "Options" : `${command[0].toUpperCase()}${command.slice(1)}Options`;
  // These commands have no function, but share some rows of the table.
  const withoutFunction = ["view", "eval", "code", "cluster", "node", "history", "types"];
  const names = options
    .filter(({ command, library }) => library && !withoutFunction.includes(command))
    .map(({ command, name }) => `${typeOf(command)}.${name}`);
  expect(names).toContain("ExploreOptions.delays");
  expect(names.filter((name) => !new RegExp(`^${name}\\b.*\\n.`, "m").test(answerTo(name)))).toEqual([]);
});

it("explains every exit code", () => {
  for (const code of Object.values(exitCodes))
    expect(answerTo(`${code}`)).toMatch(new RegExp(`^exit code ${code}.*\\n.`));
});

it("explains every rule and term", () => {
  const titles = Object.entries({ ...rules, ...verdictTerms, ...databaseTerms }).map(([name, { title }]) => [
    name,
    title,
  ]);
  const missing = [...titles, ...Object.entries(glossary)].filter(([name, text]) => !answerTo(name).includes(text));
  expect(missing).toEqual([]);
});

it.each([
  ["counterexample", /^## Reading a counterexample\n.*^counterexample\n {4}A trace that violates/ms],
  ["prove", /^# Prove a model/],
  ["delays", /^explore --delays <\w+>\n {4}\w.*^ExploreOptions\.delays\?: number[^\n]*\n {4}\w/ms],
  ["faults.crash", /^ExploreOptions\.faults\.crash\?: number\n {4}A node loses/],
  ["knownFailures", /^System\.knownFailures/m],
  ["--grow", /^## The two meanings.*^check --grow <size>\n.*^conform --grow <parameter>$/ms],
  ["--json", /^prove --json$/m],
  ["-c", /^check -c, --config/],
  ["grow", /^## The two meanings of `--grow`/],
  ["exit codes", /^## Exit codes\n.*\| 151 \|/s],
  ["exit code 143", /^exit code 130, 143\n {4}Interrupted/],
  ["peakBytes", /^CheckResult\.disk\.peakBytes: number\n {4}The largest/],
  ["CheckOptions", /maxTime\?: number {2}\/\/ Time limit/],
  ["database-support", /^supported SQL: /],
])("prints the meaning of `%s`", async (topic, pattern) => {
  const manual = createHostWithManual();
  expect(await main(["explain", ...topic.split(" ")], manual)).toBe(0);
  expect(manual.written.map(({ text }) => text).join("")).toMatch(pattern);
});
