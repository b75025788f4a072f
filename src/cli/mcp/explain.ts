/** The tool `explain`: a rule, a keyword, a word of a verdict, the skill, a page of the documentation, or a section of the language's. */
import { join } from "node:path";
import { meaningsOf } from "../../language/index.ts";
import { verdictWords } from "../../report/index.ts";
import { closest, type Rule, rules, wordsOfText } from "../../source/index.ts";
import { readSource } from "../host/files.ts";
import type { Host } from "../host/host.ts";
import { reportLines, type ToolAnswer } from "./answer.ts";

function packaged(host: Host, path: string): string {
  const read = readSource(host, join(host.packageFolder, path));
  return "source" in read ? read.source.text : read.diagnostic.message;
}

export const skillText = (host: Host): string => packaged(host, "skills/lockstep/SKILL.md");

export function explainTopic(topic: string, host: Host): ToolAnswer {
  const page = (path: string) => packaged(host, path).replace(/<!--.*?-->/gs, "");
  const pages = host
    .list(join(host.packageFolder, "docs"))
    .flatMap((name) => (name.endsWith(".md") ? `docs/${name}` : []));
  const sections = page("docs/language.md").split(/^## /m).slice(1);
  const topics: readonly (readonly [name: string, text: () => string])[] = [
    ["language", () => skillText(host)],
    ...sections.map((text) => [text.slice(0, text.search(/\r?\n/)).toLowerCase(), () => text] as const),
    ...pages.map((path) => [path, () => page(path)] as const),
    ...Object.entries<Rule>({ ...rules, ...verdictWords }).map(
      ([name, { title, explanation }]) => [name, () => `${title}\n${explanation}`] as const,
    ),
  ];
  const wanted = topic.toLowerCase();
  const named = topics.filter(([name]) => [wanted, `${wanted}s`].includes(name.toLowerCase()));
  const found =
    named.length > 0 ? named : topics.filter(([name]) => name.split(/[ /.()]/).includes(wanted)).slice(0, 1);
  const word = [topic, wanted, wanted.replace(/s$/, "")].find((one) => meaningsOf(one).length > 0);
  const texts = word && named.length === 0 ? aboutWord(word, sections) : found.map(([, text]) => text());
  if (texts.length > 0)
    return { next: "Write or edit the model, then call `check`.", report: texts.flatMap(reportLines) };
  const names = topics.map(([name]) => name);
  const near = closest(topic, names);
  const next = `There is no such topic. Call again with ${near ? `\`${near}\`, or ` : ""}one of \`report\`.`;
  return { verdict: "rejected", next, report: names };
}

/** With the section that speaks of it most. */
function aboutWord(word: string, sections: readonly string[]): readonly string[] {
  const mentions = (text: string) => wordsOfText(text).filter((one) => one === word).length;
  return [
    ...meaningsOf(word),
    ...sections
      .filter(mentions)
      .sort((a, b) => mentions(b) - mentions(a))
      .slice(0, 1),
  ];
}
