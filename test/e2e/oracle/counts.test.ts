/**
 * Uses TLC as an oracle: models of published TLA+ modules must have the state count, transition count and depth that
 * TLC reports. Each model documents how its actions map to the module's, and explains any count that differs.
 */
import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { standardSample } from "../../sample.ts";
import { publishedCountTests } from "./counts.suite.ts";
import { configurationsOf, edit, explore, folder, readSpec } from "./exploration.ts";
import { published } from "./published.ts";

test("every model in the folder is compared", () => {
  const files = readdirSync(folder).filter((name) => name.endsWith(".spec"));
  const compared = new Set(published.map(({ file }) => file).filter((file) => !file.includes("/")));
  expect([...compared].sort()).toEqual(files.sort());
});

test("the folder's README lists the published state counts", () => {
  let model = "";
  const rows = [...readSpec("README.md").matchAll(/^\| (?:\[.+?\]\((.+?)\) )?\|.*\| `(\w+)` \| ([\d,]+) \|/gm)].map(
    (row) => {
      model = row[1] ?? model;
      return `${model}, ${row[2]}: ${row[3]}`;
    },
  );
  const own = published.filter(({ file }) => !file.includes("/"));
  const expected = own.map(({ file, config, states }) => `${file}, ${config}: ${states.toLocaleString("en-US")}`);
  expect(rows.sort()).toEqual(expected.sort());
});

test("two-phase commit has the published state counts for one to four managers", async () => {
  const text = readSpec("two-phase.spec");
  const names = configurationsOf("two-phase.spec", text).map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining(["default", "one", "two", "four"]));
  const states = [];
  for (const name of ["one", "two", "default", "four"]) {
    states.push((await explore("two-phase.spec", text, name)).statistics.states);
  }
  expect(states).toEqual([12, 56, 288, 1568]);
});

test("bcastByz without a broadcast has the published state count", async () => {
  const { statistics, verdict } = await explore("bcast-byz.spec", readSpec("bcast-byz.spec"), "noBroadcast");
  expect(verdict).toBe("holds");
  expect(statistics).toMatchObject({ states: 45, transitions: 90, depth: 1 });
});

test("EWD840 matches TLC's generated states with one step per disjunct of a guard", async () => {
  let text = readSpec("ewd840.spec");
  text = edit(
    text,
    "action initiateProbe when token = n0 ∧ (tokenColor = Black ∨ n0.color = Black) {",
    `action initiateProbe(why in 1..2)
       when token = n0 ∧ ((why = 1 ∧ tokenColor = Black) ∨ (why = 2 ∧ n0.color = Black)) {`,
  );
  text = edit(
    text,
    "action passToken(i in Node) when i ≠ n0 ∧ token = i ∧ (¬i.active ∨ i.color = Black ∨ tokenColor = Black) {",
    `action passToken(i in Node, why in 1..3) when i ≠ n0 ∧ token = i
       ∧ ((why = 1 ∧ ¬i.active) ∨ (why = 2 ∧ i.color = Black) ∨ (why = 3 ∧ tokenColor = Black)) {`,
  );
  const { statistics, verdict } = await explore("ewd840.spec", text);
  expect(verdict).toBe("holds");
  expect(statistics).toMatchObject({ states: 302, transitions: 2001, depth: 9 });
});

test("EWD998 matches TLC's generated states with one step per disjunct of a guard", { tags: "slow" }, async () => {
  const text = edit(
    readSpec("ewd998-small.spec"),
    "action initiateProbe when token.at_ = n0 ∧ (token.color = Black ∨ n0.color = Black ∨ n0.counter + token.sum > 0) {",
    `action initiateProbe(why in 1..3) when token.at_ = n0
       ∧ (∨ (why = 1 ∧ token.color = Black)
          ∨ (why = 2 ∧ n0.color = Black)
          ∨ (why = 3 ∧ n0.counter + token.sum > 0)) {`,
  );
  const { statistics } = await explore("ewd998-small.spec", text, "deep");
  expect(statistics).toMatchObject({ states: 1520618, transitions: 11238019, depth: 59 });
});

test("PaxosCommit matches TLC's generated states with one step per witness of a decision", {
  tags: "slow",
}, async () => {
  let text = readSpec("paxos-commit.spec");
  text = edit(
    text,
    "process ResourceManager as r[1..Managers] {",
    "process ResourceManager as r[1..Managers] ordered {",
  );
  text = edit(
    text,
    "define decided(r: ResourceManager, c: Choice) = ∃ b ∈ Ballot, M ∈ majorities: ∀ a ∈ M:",
    "define shown(r: ResourceManager, c: Choice, b: Ballot, M: Majority) = ∀ a ∈ M:",
  );
  text = edit(
    text,
    "action decideCommit when ∀ r ∈ ResourceManager: decided(r, Prepared) {",
    `action decideCommit(b in Ballot, M in majorities, c in Ballot, N in majorities)
       when shown(r1, Prepared, b, M) ∧ shown(r2, Prepared, c, N) {`,
  );
  text = edit(
    text,
    "action decideAbort when ∃ r ∈ ResourceManager: decided(r, Aborted) {",
    "action decideAbort(r in ResourceManager, b in Ballot, M in majorities) when shown(r, Aborted, b, M) {",
  );
  const { statistics } = await explore("paxos-commit.spec", text, "deep");
  expect(statistics).toMatchObject({ states: 1321761, transitions: 16959159, depth: 28 });
});

publishedCountTests(standardSample);
