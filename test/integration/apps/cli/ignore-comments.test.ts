/** Tests `// lockstep-ignore`: what a comment covers, when it is stale, and what it cannot hide. */
import { expect, it } from "vitest";
import { runLine } from "./option-effects.ts";

const counter = `model Counter
param Max = 1
state n: 0..2 = 0
action up when n < Max { n += 1 }
terminal when True
`;
const down = "action down when n = 2 { n := 0 }";
const comment = "// lockstep-ignore never-enabled: it is for larger sizes";
const ofPremise = "// lockstep-ignore empty-implication: it is for larger sizes";
const standard = "check default { } expect holds";

async function run(text, flags = [], others = {}) {
  const line = ["m.spec", "--strict", "--json", ...flags].join(" ");
  const { exit, output } = await runLine(line, { "m.spec": text, ...others });
  const { checks, acceptedWarnings = [] } = JSON.parse(output);
  return { exit, failed: checks.flatMap(({ rule }) => rule ?? []), accepted: acceptedWarnings.length };
}
const accepted = { exit: 0, failed: [], accepted: 1 };

it.each([
  ["above the line", `${comment}\n${down}`],
  ["at the end of the line", `${down} ${comment}`],
  ["after an action with several statements", `action down when n = 2 { n := 1; n := 0 } ${comment}`],
  ["above other comments", `${comment}\n// More about it.\n\n/// Starts again.\n${down}`],
  ["below a doc comment", `/// Starts again.\n${comment}\n${down}`],
  ["in a file with CRLF", `${comment}\r\n${down}\r\n`],
  ["above a declaration with several lines", `${ofPremise}\ninvariant Top:\n  n = 2 => Max = n`],
  ["inside a declaration", `invariant Top:\n  ${ofPremise}\n  n = 2 => Max = n`],
  ["after a line that is too long", `invariant Top: n = 2 => ${Array(12).fill("Max = n").join(" and ")} ${ofPremise}`],
  ["in a process", `process P as p {\n  volatile b: Bool = False\n  ${comment}\n  action a when b { }\n}`],
])("accepts a warning %s, also after formatting", async (_name, text) => {
  expect(await run(counter + text)).toEqual(accepted);
  const { exit, output } = await runLine("fmt m.spec", { "m.spec": counter + text });
  expect(exit).toBe(0);
  expect(await run(output), output).toEqual(accepted);
});

it.each([
  ["another rule", `${ofPremise}\n${down}`, "unused-ignore"],
  ["another declaration", `${comment}\ninvariant Low: n < 2\n${down}`, "unused-ignore"],
  ["the line before", `invariant Low: n < 2 ${comment}\n${down}`, "unused-ignore"],
  [
    "a whole process",
    `${comment}\nprocess P as p {\n  volatile b: Bool = False\n  action a when b { }\n}`,
    "unused-ignore",
  ],
])("a comment for %s accepts nothing", async (_name, text, rule) => {
  const { exit, failed } = await run(counter + text);
  expect([exit, failed.sort()]).toEqual([15, [rule, "never-enabled"].sort()]);
});

it.each([
  ["no reason", `// lockstep-ignore never-enabled\n${down}`],
  ["an empty reason", `// lockstep-ignore never-enabled:  \n${down}`],
  ["no rule", `// lockstep-ignore: because\n${down}`],
  ["a misspelt rule", `// lockstep-ignore never-enbled: because\n${down}`],
  ["a property of objects", `// lockstep-ignore constructor: because\n${down}`],
])("a comment with %s is an error", async (_name, text) => {
  expect(await run(counter + text)).toMatchObject({ exit: 150, failed: ["invalid-ignore"] });
});

it("does not take a string for a comment", async () => {
  const text = `${counter}action down when n = 2 { assert n > 0, "${comment}" }`;
  expect(await run(text)).toMatchObject({ failed: ["never-enabled"] });
});

it.each([
  ["safety", "invariant Zero: n = 0", [], 150],
  ["type-mismatch", "invariant Zero: n = True", [], 150],
  ["inconclusive", "invariant Low: n < 2", ["--max-depth", "1"], 150],
])("cannot name `%s`", async (rule, text, flags, exit) => {
  expect(await run(`${counter}// lockstep-ignore ${rule}: no\n${text}`, flags)).toMatchObject({ exit, accepted: 0 });
});

it("accepts a warning in another file at its `use`, and leaves that file's comments to its own check", async () => {
  const variant = 'use "./base.spec"\nmodel Variant from Counter\n';
  expect(await run(`${comment}\n${variant}`, [], { "base.spec": counter + down })).toEqual(accepted);
  expect(await run(`${comment}\n${variant}${down}`, [], { "base.spec": counter })).toMatchObject({
    failed: ["never-enabled", "unused-ignore"],
  });
  const base = { "base.spec": `${counter}${comment}\n${down}` };
  expect(await run(variant, [], base)).toEqual(accepted);
  expect(await run(`${variant}check default { Max = 2 } expect holds`, [], base)).toMatchObject({ exit: 0 });
});

it.each([
  ["another configuration may need it", "check one { Max = 1 } expect holds", [], []],
  ["one configuration needs it when it is checked alone", "check one { Max = 1 } expect holds", ["--all"], []],
  ["one member needs it", "check sizes for Max in 1..2 { } expect holds", ["--all"], []],
  ["no configuration needs it", "check two { Max = 2 } expect holds", ["--all"], ["unused-ignore"]],
  [
    "the others expect a violation",
    "invariant Some: Max > 0\ncheck bug { Max = 0 } expect violates Some",
    [],
    ["unused-ignore"],
  ],
  ["a setting is overridden", "", ["--set", "Max=2"], []],
  ["the search is stopped", "", ["--max-depth", "1"], []],
])("a comment that the run does not need, if %s", async (_name, others, flags, failed) => {
  const text = `${counter}${comment}\n${down}\ncheck default { Max = 2 } expect holds\n${others}`;
  expect(await run(text, flags)).toMatchObject({ failed, accepted: 0 });
});

it("a comment that lists `unused-ignore` is never stale", async () => {
  expect(await run(`${counter}// lockstep-ignore held-up, unused-ignore: for deep\n${standard}`)).toMatchObject({
    exit: 0,
  });
});

it("the verdict counts an accepted warning in the verdict of each configuration", async () => {
  const text = `${counter}${comment}\n${down}\n${standard}\ncheck same { Max = 1 } expect holds`;
  const { exit, output, errors } = await runLine("m.spec --all --strict", { "m.spec": text });
  expect([exit, errors]).toEqual([0, ""]);
  expect(output.match(/left out {2}1 accepted warning: never-enabled \(m.spec:7\)\n/g)).toHaveLength(2);
  expect(output).not.toContain("warning[");
});

it("reports a comment that only `deep` may need, and passes", async () => {
  const text = `${counter}${comment}\n${down}\ncheck default { Max = 2 } expect holds\ncheck deep { Max = 1 } expect holds`;
  expect(await runLine("m.spec --all", { "m.spec": text })).toMatchObject({
    exit: 0,
    output: expect.stringContaining("unless `deep`"),
  });
});

it("`fmt` does not split a process whose comment would then cover nothing", async () => {
  const text = `${counter}process P as p { volatile b: Bool = False  action a when b { } } ${comment}`;
  expect(await run(text)).toEqual(accepted);
  const { errors, files } = await runLine("fmt m.spec --write", { "m.spec": text });
  expect([errors, files]).toEqual([expect.stringContaining("not-formatted"), {}]);
});
