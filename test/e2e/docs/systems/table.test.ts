/**
 * Derives the table of systems in `models/README.md` from the files of the repository. A file that does not exist shows
 * as missing. `UPDATE_DOCS=1` rewrites the table.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { configurationsOf } from "../../models/model.ts";
import { citations } from "./articles.ts";
import { others, sketches, systems, type Topic, theories } from "./topics.ts";

const page = "models/README.md";
const [begin, end] = ["<!-- systems -->\n", "<!-- /systems -->"];
const missing = "**missing**";
const topics = [...theories, ...systems, ...sketches, ...others];

const link = (text: string, file: string) =>
  existsSync(file) ? `[${text}](${path.relative("models", file)})` : missing;
const sketchFile = (name: string) => `models/as-written/${name}.spec`;

/** The verdict that the sketch's `default` check expects. `test/e2e/models/expectations.test.ts` runs that check. */
function sketchVerdict(name: string): string {
  if (!existsSync(sketchFile(name))) return missing;
  const [outcome] = configurationsOf(sketchFile(name)).find((check) => check.name === "default")!.outcomes;
  const violated = outcome.kind === "violates" && outcome.properties.map(({ text }) => text).join(", ");
  return `${link(name, sketchFile(name))} ${violated ? `violates ${violated}` : outcome.kind}`;
}

function modelCell({ theories = [], models = [], notCovered }: Topic): string {
  const links = [
    ...theories.map((name) => link(`spec/${name}`, `spec/${name}.spec`)),
    ...models.map((name) => link(name, `models/${name}.spec`)),
  ];
  return (links.join(", ") || missing) + (notCovered ? `<br>not covered: ${notCovered}` : "");
}

/** The package contains this page but not `src`, so a protocol is named without a link. */
const implementationCell = ({ implementation: name }: Topic) =>
  name && existsSync(`src/protocols/${name}/index.ts`) ? `\`${name}\`` : missing;
const sketchCell = (topic: Topic) => topic.sketches?.map(sketchVerdict).join("<br>");

function row(topic: Topic, ...cells: readonly string[]): string {
  return `| ${[topic.topic, citations(topic.lines).join("<br>"), ...cells].join(" | ")} |`;
}

const theoryRow = (topic: Topic) =>
  row(
    topic,
    modelCell(topic),
    `none: ${topic.note ?? "a definition"}`,
    "–",
    `\`check models/${topic.models![0]}.spec\``,
  );
const codeRow = (topic: Topic, sketch: string, command: string) =>
  row(topic, modelCell(topic), implementationCell(topic), sketch, `\`check ${command}\``);
const systemRow = (topic: Topic) => codeRow(topic, sketchCell(topic) ?? "–", `compare ${topic.implementation}`);
const sketchRow = (topic: Topic) => codeRow(topic, sketchCell(topic) ?? missing, sketchFile(topic.sketches![0]));
const otherRow = (topic: Topic) => row(topic, `not covered: ${topic.reason}`, "–", "–", "–");
const heading = (title: string) => `| **${title}** | | | | | |`;

it("the table of systems is up to date", () => {
  const table = [
    "| topic | source and section (lines) | model | implementation | sample code, as written | command |",
    "|---|---|---|---|---|---|",
    ...[heading("Theories"), ...theories.map(theoryRow)],
    ...[heading("Systems"), ...systems.map(systemRow)],
    ...[heading("Further sample code"), ...sketches.map(sketchRow)],
    ...[heading("Other topics"), ...others.map(otherRow)],
    "",
  ].join("\n");
  const text = readFileSync(page, "utf8");
  const [from, to] = [text.indexOf(begin) + begin.length, text.indexOf(end)];
  if (process.env.UPDATE_DOCS) writeFileSync(page, text.slice(0, from) + table + text.slice(to));
  else expect(text.slice(from, to)).toBe(table);
});

it("shows a file that does not exist as missing", () => {
  const topic = {
    topic: "Gossip",
    lines: { rust: [47] },
    models: ["gossip"],
    implementation: "gossip",
    sketches: ["gossip"],
  };
  expect(systemRow(topic).split(" | ").slice(2, 5)).toEqual([missing, missing, missing]);
});

it("lists every theory, every protocol and all sample code", () => {
  const specs = (folder: string) =>
    readdirSync(folder)
      .filter((file) => file.endsWith(".spec"))
      .map((file) => path.basename(file, ".spec"));
  const folders = readdirSync("src/protocols").filter((name) => !name.endsWith(".md"));
  const unlisted = (names: readonly string[], field: keyof Topic) =>
    names.filter((name) => !topics.some((topic) => [topic[field]].flat().includes(name)));
  expect([
    ...unlisted(specs("spec"), "theories"),
    ...unlisted(specs("models/as-written"), "sketches"),
    ...unlisted(folders, "implementation"),
  ]).toEqual([]);
});
