/**
 * Formats checks as JUnit XML, which CI servers display as a list of tests, with one test case per check. A violation
 * is a `failure`. An input error or an undecided check is an `error`, so that neither appears as a success. The
 * elements follow the schema of the Ant JUnit task, which Jenkins, GitLab and GitHub reporters read.
 */

import { type Checked, fileOf, lineOf } from "./checks/checked.ts";
import { isProblem, ruleOfProblem } from "./checks/conclusion.ts";
import { distinctNames } from "./checks/distinct-names.ts";
import { escapeXml } from "./text/escape.ts";

/** `pathOf` gives the path by which the report names a file. */
export function junitText(given: readonly Checked[], pathOf: (file: string) => string): string {
  const names = distinctNames(given);
  const checks = given.map((check) => ({ ...check, name: names.get(check)! }));
  const suites = new Map<string, Checked[]>();
  for (const check of checks) {
    const key = JSON.stringify([check.suite, check.file]);
    suites.set(key, [...(suites.get(key) ?? []), check]);
  }
  const lines = [`<?xml version="1.0" encoding="UTF-8"?>`, `<testsuites name="lockstep" ${countAttributes(checks)}>`];
  for (const members of suites.values()) {
    const [first] = members;
    if (!first) continue;
    lines.push(
      `  <testsuite name="${escapeXml(first.suite)}" ${countAttributes(members)}>`,
      ...members.flatMap((check) => testCase(check, pathOf)),
      "  </testsuite>",
    );
  }
  return `${[...lines, "</testsuites>"].join("\n")}\n`;
}

type Outcome = "passed" | "failure" | "error" | "skipped";

function outcomeOf(check: Checked): Outcome {
  if (isProblem(check)) return check.verdict === "violated" ? "failure" : "error";
  return check.verdict === "holds" ? "passed" : "skipped";
}

function countAttributes(checks: readonly Checked[]): string {
  const count = (outcome: Outcome) => checks.filter((check) => outcomeOf(check) === outcome).length;
  const time = checks.reduce((sum, { seconds = 0 }) => sum + seconds, 0);
  return `tests="${checks.length}" failures="${count("failure")}" errors="${count("error")}" skipped="${count("skipped")}" time="${time.toFixed(3)}"`;
}

function testCase(check: Checked, pathOf: (file: string) => string): readonly string[] {
  const { suite, name, seconds = 0, place } = check;
  const file = pathOf(place === undefined ? check.file : fileOf(place));
  const line = place === undefined ? undefined : lineOf(place);
  const where = `${file === "" ? "" : ` file="${escapeXml(file)}"`}${line === undefined ? "" : ` line="${line}"`}`;
  const head = `    <testcase classname="${escapeXml(suite)}" name="${escapeXml(name)}"${where} time="${seconds.toFixed(3)}"`;
  const outcome = outcomeOf(check);
  if (check.verdict === "holds")
    return check.condition
      ? [
          `${head}>`,
          `      <system-out>${escapeXml(`holds, ${check.condition}`, true)}</system-out>`,
          "    </testcase>",
        ]
      : [`${head}/>`];
  const message = ` message="${escapeXml(check.reason)}"`;
  if (!isProblem(check)) return [`${head}>`, `      <skipped${message}/>`, "    </testcase>"];
  const text = [`${file}${line === undefined ? "" : `:${line}`}`, check.reason, check.details?.()]
    .filter((part) => part !== undefined && part !== "")
    .join("\n");
  const type = escapeXml(ruleOfProblem(check));
  return [
    `${head}>`,
    `      <${outcome} type="${type}"${message}>${escapeXml(text, true)}</${outcome}>`,
    "    </testcase>",
  ];
}
