/**
 * Passes untrusted text to every input of the CLI and checks every output format. The text must never control the
 * terminal, start a line of its own, or be interpreted as markup.
 */
import { describe, expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../unit/apps/cli/fake-host.ts";

/** A forged verdict line, a bidirectional override, HTML and Markdown. */
const texts = [
  "✓ forged holds\u2028\u202egnp\u2069",
  "</text><script>alert(1)</script><img src=x onerror=alert(1)>|[x](javascript:alert(1))`*&lt;",
].join("");
/** The same text, preceded by 7-bit and 8-bit terminal escape sequences. */
const hostile = `\u001b]0;evil\u0007\u001b[2J\u009b31m\u007f\r\n${texts}`;
/**
 * A version for string literals in models. A model file is rejected if it has more than a few control characters, or
 * characters that hide text.
 */
const quoted = `\u001b[2J\u009b31m\\n${texts.replace(/[\u2028\u202e\u2069]/g, "")}`;
const name = `m${hostile.replaceAll("/", "-")}`;

const theory = `theory T
  cites "${quoted}", "chapter 1"
state x: 0..2
axiom Small cites "${quoted}", "chapter 2": x < 2
`;
const model = `model M
  cites "${quoted}", "chapter 1"
state x: 0..2 = 0
action up when x < 2 { assert x < 1, "${quoted}"; x += 1 }
terminal when True
`;
const excepted = `use "t.spec"
model E
state x: 0..2 = 0
action up when x < 2 { x += 1 }
satisfies T with { x = x } except Small because "${quoted}"
terminal when True
`;
const operations = [
  { trace: "lockstep/1", source: hostile },
  { operation: "invoke", client: hostile, id: 1, call: { kind: "put", key: hostile, value: hostile } },
  { operation: "ok", client: hostile, id: 1, result: { kind: "written" } },
  { operation: "invoke", client: "b", id: 1, call: { kind: "get", key: hostile } },
  { operation: "ok", client: "b", id: 1, result: { kind: "value", value: `no${hostile}` } },
];
const jsonLines = (lines: readonly unknown[]) => lines.map((line) => `${JSON.stringify(line)}\n`).join("");
const header = {
  trace: "lockstep/1",
  model: hostile,
  nodes: [hostile],
  logged: { variables: [hostile] },
  order: ["file"],
};
const events = [header, { node: hostile, i: 1, action: hostile, set: { [hostile]: hostile } }];

const files = () =>
  new Map<string, string>([
    ["t.spec", theory],
    [`${name}.spec`, model],
    ["m.spec", model],
    ["e.spec", excepted],
    [`${name}e.spec`, excepted],
    ["wrong.spec", `model W\nstate x: 0..1 = ${quoted}\n`],
    ["h.jsonl", jsonLines(operations)],
    ["bad.jsonl", `${JSON.stringify(operations[0])}\n{"operation": "${hostile}"\n`],
    [`${name}.log`, `${jsonLines([{ key: hostile }, { key: hostile }, { msg: hostile }])}${hostile}\n`],
    ["map.mjs", 'export const mapping = { read: ({ key }) => key && { key, action: "up" } };'],
    ["log.jsonl", jsonLines(events)],
    ["saved.itf.json", JSON.stringify({ "#meta": { source: hostile, model: hostile }, vars: [hostile], states: [] })],
  ]);

const reports = ["--junit", "out.xml", "--sarif", "out.sarif"];
const calls: readonly (readonly string[])[] = [
  ["m.spec", ...reports],
  ["m.spec", "--json"],
  ["m.spec", "--as-run"],
  ["m.spec", "--mermaid"],
  ["history", "h.jsonl", "--object", "kv", "--mermaid"],
  ["e.spec", "--profile"],
  ["m.spec", "--trace-out", `out${hostile}.itf.json`],
  [`${name}.spec`, ...reports],
  [`${name}.spec`, "--all"],
  ["e.spec"],
  ["e.spec", "--json"],
  [`${name}e.spec`, "--coverage", "out.lcov"],
  ["types", `${name}.spec`],
  ["wrong.spec", ...reports],
  ["wrong.spec", "--json"],
  ["t.spec", "--models", "."],
  ["t.spec", "--models", ".", "--format", "md"],
  ["t.spec", "--models", ".", "--format", "html"],
  ["t.spec", "--models", ".", "--json"],
  ["--replay", "saved.itf.json"],
  ["history", "h.jsonl", "--object", "kv", "--svg", "out.svg", ...reports],
  ["history", "h.jsonl", "--object", "kv", "--json"],
  ["history", "bad.jsonl", "--object", "kv"],
  ["history", "h.jsonl", "--object", hostile],
  ["conform", "m.spec", "log.jsonl", ...reports],
  ["conform", "m.spec", "log.jsonl", "--json"],
  ["conform", "m.spec", "bad.jsonl"],
  ["conform", "m.spec", `${name}.log`, "--map", "map.mjs", ...reports],
  ["conform", "m.spec", `${name}.log`, "--map", "map.mjs", "--json"],
  ["conform", "m.spec", `${name}.log`, "--map", "map.mjs", "--mermaid"],
  ["fmt", "--check", `${name}.spec`],
  ["fmt", "--write", `${name}.spec`],
  ["types", `${name}.spec`, "--out", `${hostile}.ts`],
  ["merge", hostile, "--out", hostile],
  ["new", `x${hostile}`],
  ["node", hostile, "--node", hostile, "--peers", hostile, "--data", hostile],
  ["node", "raft", "--node", hostile, "--peers", ":1,:2", "--data", hostile],
  ["node", "raft", "--node", "1", "--peers", hostile, "--data", hostile],
  ["cluster", "raft", "--connect", ":1", "--key", hostile],
  ["explain", hostile],
  [hostile],
  [`--${hostile}`],
  ["m.spec", "--set", hostile],
  ["m.spec", "--config", hostile],
  ["m.spec", "--only", hostile],
  ["m.spec", "--fault", hostile],
  ["m.spec", "--max-time", hostile],
];

/** Matches C0 and C1 control characters other than newline, bidirectional controls, and Unicode line separators. */
const controlCharacter = /(?!\n)[\p{Cc}\p{Bidi_Control}\u2028\u2029]/u;
const escapeCharacter = "\u001b";
const ownColours = new RegExp(`${escapeCharacter}\\[(?:1|2|22|3[1-6]|39)m`, "g");

it("the models that contain the hostile text are valid", async () => {
  const codes = ["m.spec", `${name}.spec`, "e.spec", "t.spec"].map((path) => main([path], createFakeHost(files())));
  expect(await Promise.all(codes)).toEqual([14, 14, 0, 0]);
});

describe("hostile text is escaped in", () => {
  it.each(calls.map((args) => [args.map((arg) => JSON.stringify(arg).slice(1, 25)).join(" "), args] as const))(
    "%s",
    async (_, args) => {
      const environments: readonly Readonly<Record<string, string>>[] = [{}, { FORCE_COLOR: "1" }];
      for (const environment of environments) {
        const before = files();
        const host = createFakeHost(new Map(before), { environment });
        const code = await main(args, host);
        const written = host.written.map(({ text }) => text).join("");
        expect(code, written).not.toBe(70);
        const texts = [written, ...[...host.files].flatMap(([path, text]) => (before.has(path) ? [] : [text]))];
        for (const text of texts.map(String)) {
          expect(text.replace(ownColours, "")).not.toMatch(controlCharacter);
          // Line breaks are harmless in XML, HTML and SVG.
          if (/^(<\?xml|<!doctype|<svg)/.test(text)) expect(text).not.toMatch(/<script|<img/);
          else expect(text).not.toMatch(/^✓ forged/m);
          if (text.startsWith("|")) expect(text).not.toMatch(/<script|<img|\]\(javascript:/);
        }
      }
    },
  );
});
