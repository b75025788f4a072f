/**
 * Fixes each model in `models/known-bugs`, as a reader would. The report must start by saying that the property now holds.
 * Only the expectation and the scenario that shows the bug may then fail.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { root, savedTraces } from "./model.ts";

/** Restores the declaration of the correct model. */
const undo = [/^process \w+ \{\n {2}\/\/\/ The bug:.*?^\}\n/ms, ""] as const;
const durable = ["replace volatile", "replace durable"] as const;

const fixes: Record<string, readonly [property: string, old: string | RegExp, fixed: string]> = {
  "backup-decides-at-once": ["Atomicity", ...undo],
  "chord-small-ring": ["OneRing", ...undo],
  "dns-stale-plan": ["Resolves", ...undo],
  "forgotten-commit": ["Atomicity", ...undo],
  "kafka-fast-failover": ["NoDivergence", ...undo],
  "kafka-truncation-to-watermark": ["NoLoss", ...undo],
  "lost-update": ["NoLostUpdate", / {2}\/\/\/ The bug.*\n.*\n/, ""],
  "multi-paxos-forgotten-promise": ["Agreement", ...durable],
  "participant-decides-alone": ["Atomicity", "vote ∈ {Working, Prepared}", "vote = Working"],
  "paxos-forgotten-proposal": ["Safety", ...durable],
  "pbft-without-certificate": ["Agreement", ...undo],
  "raft-figure-8": ["LeaderCompleteness", "if agrees(", "if log[n].term = currentTerm ∧ agrees("],
  "raft-forgotten-vote": ["ElectionSafety", ...durable],
  "raft-match-index": ["LeaderCompleteness", ...undo],
  "raft-single-server-change": ["LeaderCompleteness", ...undo],
  "saga-late-request": ["AllOrNothing", "; outcome[saga_] := Compensated }", " }\n    outcome[saga_] := Compensated"],
  "write-skew": ["Consistency", ...undo],
  "zab-acknowledged-before-synced": ["Agreement", ...durable],
};

const cwd = mkdtempSync(join(tmpdir(), "fixed-bugs-"));
afterAll(() => rmSync(cwd, { recursive: true }));
for (const folder of ["models", "spec", "released", "counterexamples"])
  cpSync(join(root, folder), join(cwd, folder), { recursive: true });

const check = (...args: string[]) =>
  spawnSync(process.execPath, [join(root, "dist/cli.js"), ...args], { cwd, encoding: "utf8" });

it("has a fix for every known bug", () => {
  expect(Object.keys(fixes).map((name) => `${name}.spec`)).toEqual(readdirSync(join(root, "models/known-bugs")).sort());
});

for (const [name, [property, old, fixed]] of Object.entries(fixes))
  it(`${name} says first that ${property} now holds`, name === "lost-update" ? {} : { tags: "slow" }, () => {
    const path = `models/known-bugs/${name}.spec`;
    writeFileSync(join(cwd, path), readFileSync(join(root, path), "utf8").replace(old, fixed));
    const { stdout, stderr, status } = check(path, "--workers", "1", "--junit", "report.xml");
    expect(stdout).toMatch(new RegExp(`^✓ \\w+ ${property} now holds\\n`));
    expect(stdout + stderr).not.toContain("warning[");
    const cases = readFileSync(join(cwd, "report.xml"), "utf8").split("<testcase ").slice(1);
    const failed = cases.filter((one) => /<(failure|error)/.test(one)).map((one) => /\bname="(.*?)"/.exec(one)![1]!);
    expect(failed.filter((one) => !one.startsWith("run "))).toEqual([`expect violates ${property}`]);
    expect(status).toBe(1);
    const replayed = check("--replay", savedTraces(`${name}.spec`)[0]!);
    expect(replayed.stdout.replace(/\s+/g, " ")).toMatch(
      /is stale for .*: (step \d+ .* is no longer possible|all steps are possible, and violate nothing)/,
    );
    expect(replayed.stdout).not.toContain("another violation");
    expect(replayed.status).toBe(1);
  });
