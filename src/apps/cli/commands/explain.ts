/**
 * `explain TERM`: explains a rule, a keyword, a built-in function, a term, an option or an exit code, or prints a page
 * of the manual. Without an argument, it lists the rules and terms.
 */

import { type Rule, rules } from "../../../base/source/index.ts";
import { withCommand } from "../../../host/command-name.ts";
import { packagePathsNote } from "../../../host/display-paths.ts";
import { type ExitCode, exitCodes, pad, verdictTerms } from "../../../output/report/index.ts";
import type { Definition } from "../../help/definitions.ts";
import { closestTopic, explanationOf } from "../../help/topics.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { Subcommand } from "../invocation/subcommand.ts";

export const explainCommand: Subcommand = {
  declare(command, call) {
    command
      .description("Explain a rule, keyword, term, option or exit code, or list all rules")
      // The term can be a flag.
      .allowUnknownOption()
      .argument(
        "[term...]",
        "a rule id (shown in brackets in messages), a keyword such as `fair`, a term such as `steps cut`, an option such as `--grow` or `delays`, an exit code, or a page of the manual such as `code/system`",
      )
      .action((words: readonly string[]) =>
        call((context) => (words.length === 0 ? listRules(context) : explainWord(words.join(" "), context))),
      );
  },
};

function listRules({ host, print, paint }: CommandContext): ExitCode {
  const width = Math.max(...Object.keys(rules).map((id) => id.length)) + 2;
  const list = (entries: Readonly<Record<string, Rule>>, names: readonly string[]) => {
    for (const name of names) print(`${paint.strong(pad(name, width))}${entries[name]?.title}`);
  };
  list(rules, Object.keys(rules).sort());
  print("\nTerms in a verdict:");
  list(verdictTerms, Object.keys(verdictTerms));
  print(
    `\nRun \`${host.command} explain RULE\` for details. It also explains keywords, built-in functions, the terms of the manual, options and exit codes.`,
  );
  return exitCodes.holds;
}

function explainWord(word: string, { host, print, paint, printDiagnostics }: CommandContext): ExitCode {
  const found = explanationOf(word, host);
  if (!found) {
    const near = closestTopic(word, host);
    const hint = near ? `did you mean \`${near}\`?` : `\`${host.command} explain\` lists the rules`;
    printDiagnostics([{ rule: "usage", message: `unknown rule, keyword, term or option \`${word}\``, hint }]);
    return exitCodes.usage;
  }
  const { rule, meanings, definitions, page, reference } = found;
  const define = ({ usage, doc }: Definition) =>
    `${usage.replace(/.+/g, (line) => paint.strong(line))}\n${doc.replace(/^(?=.)/gm, "    ")}`.trimEnd();
  if (page && !rule && meanings.length === 0) {
    print([page.text().trimEnd(), ...definitions.filter(({ doc }) => doc).map(define)].join("\n\n"));
    return exitCodes.holds;
  }
  const paragraphs = [
    ...(rule ? [`${paint.strong(rule.name)}: ${rule.title}`, rule.explanation] : []),
    ...meanings.map(define),
    ...(reference ? [`See \`lockstep explain ${reference}\` for details and examples.`] : []),
    ...definitions.map(define),
  ];
  const text = withCommand(paragraphs.join("\n\n"), host.command);
  print(text);
  host.output.write(packagePathsNote(text, host).replace(/^./, "\n$&"));
  return exitCodes.holds;
}
