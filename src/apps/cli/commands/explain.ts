/** `explain WORD`: what a rule, a keyword, a built-in function or a figure of a verdict means; without a word, a list. */

import { type Rule, rules } from "../../../base/source/index.ts";
import { withCommand } from "../../../node/command-name.ts";
import { whereabouts } from "../../../node/whereabouts.ts";
import { type ExitCode, exitCodes, pad, verdictWords } from "../../../output/report/index.ts";
import { closestTopic, explanationOf } from "../../help/topics.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { Subcommand } from "../invocation/subcommand.ts";

export const explainCommand: Subcommand = {
  declare(command, call) {
    command
      .description("says what a rule, a keyword or a figure of a verdict means; lists the rules without one")
      .argument("[word]", "a rule, as it stands in brackets in a message; a keyword: fair; a word of a verdict: orbits")
      .action((word: string | undefined) =>
        call((context) => (word === undefined ? listRules(context) : explainWord(word, context))),
      );
  },
};

function listRules({ host, print, paint }: CommandContext): ExitCode {
  const width = Math.max(...Object.keys(rules).map((id) => id.length)) + 2;
  const list = (entries: Readonly<Record<string, Rule>>, names: readonly string[]) => {
    for (const name of names) print(`${paint.strong(pad(name, width))}${entries[name]?.title}`);
  };
  list(rules, Object.keys(rules).sort());
  print("\nFigures of a verdict:");
  list(verdictWords, Object.keys(verdictWords));
  print(
    `\n\`${host.command} explain RULE\` says more about one of them. It also knows keywords and built-in functions.`,
  );
  return exitCodes.holds;
}

function explainWord(word: string, { host, print, paint, tell }: CommandContext): ExitCode {
  const found = explanationOf(word, host);
  if (!found) {
    const near = closestTopic(word, host);
    const hint = near ? `did you mean \`${near}\`?` : `\`${host.command} explain\` lists the rules`;
    tell([{ rule: "usage", message: `there is no rule, keyword or function \`${word}\``, hint }]);
    return exitCodes.usage;
  }
  const { rule, meanings, page } = found;
  const paragraphs = [
    ...(rule ? [`${paint.strong(rule.name)}: ${rule.title}`, rule.explanation] : []),
    ...meanings.map(({ usage, doc }) => `${paint.strong(usage)}\n    ${doc}`),
  ];
  if (page && paragraphs.length === 0) {
    print(page.text().trimEnd());
    return exitCodes.holds;
  }
  if (meanings.length > 0) paragraphs.push("docs/language.md has the details, with examples.");
  const text = withCommand(paragraphs.join("\n\n"), host.command);
  print(text);
  host.output.write(whereabouts(text, host).replace(/^./, "\n$&"));
  return exitCodes.holds;
}
