/** Tests that `check explain` and the MCP tool `explain` cover every word of the language, with the same text. */
import { expect, it } from "vitest";
import { main } from "../../../../src/apps/cli/main.ts";
import { meaningsOf } from "../../../../src/apps/lsp/language/index.ts";
import { explainTopic } from "../../../../src/apps/mcp/explain.ts";
import { builtinNames } from "../../../../src/language/ir/program/builtin-names.ts";
import { operators } from "../../../../src/language/syntax/lexer/operators.ts";
import { allKeywords } from "../../../../src/language/syntax/lexer/tokens.ts";
import { createFakeHost } from "./fake-host.ts";

const newHost = () =>
  createFakeHost(
    new Map([
      ["package/docs/language/core.md", "# Core\n\n## Tasks\n\nAbout `goto`.\n"],
      [
        "package/docs/language/messages-time-faults.md",
        "# Messages\n\n## Faults\n\nAbout faults.\n\n## Networks\n\nAbout `fifo` and `overflow`.\n",
      ],
    ]),
  );

async function explain(word: string): Promise<{ code: number; text: string }> {
  const host = newHost();
  const code = await main(["explain", "--", word], host);
  return { code, text: host.written.map(({ text }) => text).join("") };
}

it("explains every keyword, operator, built-in function and built-in type", async () => {
  const spellings = [
    ...allKeywords(),
    ...builtinNames,
    "Bool",
    "Int",
    "Option",
    "Set",
    "Seq",
    "Bag",
    "Map",
    "Some",
    "self",
  ];
  const words = [
    ...spellings.map((word) => [word, word] as const),
    ...operators.flatMap(({ ascii, unicode }) => [ascii, ...unicode].map((sign) => [sign, ascii] as const)),
  ];
  for (const [typed, word] of words) {
    const { doc } = meaningsOf(word)[0] ?? { doc: `an entry for ${word}` };
    expect(await explain(typed), typed).toEqual({ code: 0, text: expect.stringContaining(doc) });
    expect(explainTopic(typed, newHost()).report?.join("\n"), typed).toContain(doc);
  }
});

it("explains network overflow before integer overflow", async () => {
  const pattern = /^[^\n]*full network.*overflow block.*overflow drop.*overflow bound.*9007199254740991/s;
  expect((await explain("overflow")).text).toMatch(pattern);
  expect(explainTopic("overflow", newHost()).report?.join("\n")).toMatch(pattern);
});

it("distinguishes the keyword `state` from the statistic `states`", async () => {
  expect((await explain("state")).text).toMatch(/^state x: T = e/);
  expect((await explain("states")).text).toMatch(/^states: The number of distinct states/);
});

it.each([
  ["representative states", ["representative state", "representative", "orbits", "orbit", "reduced"]],
  ["hash collision risk", ["collision", "P(missed)", "missed"]],
  ["steps cut", ["cut", "cut by", "within bounds"]],
  ["partial-order reduction", ["partial-order"]],
  ["inconclusive", ["undecided"]],
  ["violated", ["fails"]],
  ["left out", ["not checked", "not requested", "skipped"]],
  ["configurations", ["configuration"]],
  ["obligations", ["obligation", "proof obligations"]],
  ["cannot be explored", ["refusal", "refused"]],
  ["real I/O", ["real i/o"]],
  ["vacuous search", ["noEnd", "checkReadsNothing"]],
  ["database omissions", ["secondIndex"]],
  ["limit", ["state limit", "memory limit"]],
])("explains `%s` under each of its names", async (term, aliases) => {
  const entry = await explain(term);
  expect(entry).toEqual({ code: 0, text: expect.stringMatching(`^${term}: `) });
  for (const alias of aliases) expect(await explain(alias), alias).toEqual(entry);
  expect(await main(["explain", ...term.split(" ")], newHost())).toBe(0);
});

it("prints a section of the reference, and suggests a keyword for a misspelt one", async () => {
  expect((await explain("ISQUORUM()")).text).toMatch(/^isQuorum\(set\)/);
  expect(explainTopic("faults", newHost()).report).toContain("About faults.");
  expect(await explain("netwrk")).toEqual({ code: 151, text: expect.stringContaining("did you mean `network`?") });
});

it.each([
  ["goto", "core"],
  ["fault", "messages-time-faults"],
  ["fifo", "messages-time-faults"],
  ["overflow", "messages-time-faults"],
])("refers from `%s` to the page that describes it", async (word, page) => {
  expect((await explain(word)).text).toContain(`explain language/${page}\` for details`);
});

it.each([
  ["docs/tools/ci.md", ["ci", "tools/ci", "docs/tools/ci.md"]],
  ["CONTRIBUTING.md", ["contributing", "CONTRIBUTING.md"]],
  ["docs/code/compare.md", ["compare", "code/compare"]],
])("finds %s under each of its names", async (path, names) => {
  for (const name of names) {
    const host = newHost();
    host.files.set(`package/${path}`, "The text of the page.\n");
    expect(await main(["explain", name], host), name).toBe(0);
    expect(host.written.map(({ text }) => text).join(""), name).toBe("The text of the page.\n");
  }
});

const pageWithTopics = `<!-- topic: whole -->
# Page

<!-- topic: above -->
<!-- topic: second-name -->
## One

\`\`\`sh
# A comment
\`\`\`

### Part of one

## Two
<!-- topic: below -->

Text.

## Empty

<!-- topic: third -->
## Three
`;
const sectionOne = "## One\n\n```sh\n# A comment\n```\n\n### Part of one\n";

it.each([
  ["above", sectionOne],
  ["code/second-name", sectionOne],
  ["docs/code/below.md", "## Two\n\nText.\n"],
  ["third", "## Three\n"],
  ["whole", pageWithTopics.replace(/<!--.*\n/g, "")],
])("prints only the section with the topic of `%s`", async (name, section) => {
  const host = newHost();
  host.files.set("package/docs/code/page.md", pageWithTopics);
  expect(await main(["explain", name], host)).toBe(0);
  expect(host.written.map(({ text }) => text).join("")).toBe(section);
  expect(explainTopic(name, host).report).toContain(section.split("\n")[0]);
});
