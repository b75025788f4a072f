/**
 * Runs in the child process of a tool call: executes the command, builds the answer from its results, and on request
 * searches for edits to suggest.
 */

import type { Fix } from "../../base/source/index.ts";
import { Supervisor } from "../../base/support/index.ts";
import type { Host } from "../../host/host.ts";
import { pathsIn, secretMask } from "../../host/secrets.ts";
import {
  agreeingWith,
  type Checked,
  createProgressLine,
  type ExitCode,
  exitCodeOf,
  exitCodes,
  guardedEraseLine,
  guardOutput,
  jsonFix,
  worstExitCode,
} from "../../output/report/index.ts";
import type { CommandEvent, CommandListener } from "../../runs/listener.ts";
import { ownFields } from "../../runs/masking.ts";
import { answerLocation, listFields, reportLines, type ToolAnswer } from "./answer.ts";
import type { AnswerDraft, ToolCall } from "./call.ts";
import { type AnswerPart, answerPartOf } from "./findings.ts";
import { repairOfModel } from "./model-repair.ts";
import type { RepairState, RepairWatch } from "./repair/index.ts";

type Main = (
  args: readonly string[],
  host: Host,
  listener: CommandListener,
  errors: ToolCall["errors"],
) => Promise<ExitCode>;

const howToAsk = "To search for small edits that fix it, call again with `suggestSeconds: 20`.";

export async function answerCall(
  call: ToolCall,
  main: Main,
  host: Host,
  deliver: (draft: AnswerDraft) => Promise<void>,
): Promise<void> {
  const paths = pathsIn(call.args, host);
  const send = (draft: AnswerDraft) => {
    const mask = secretMask(host.environment, paths);
    return deliver(mask.certain.data(mask.data(draft, [...ownFields, "suggestions"])));
  };
  let { answer, wrong: failure } = await runCommand(call, main, host);
  await send({ answer, isFinal: false });
  const implementation =
    failure?.kind === "code"
      ? await (await import("./implementation-repair.ts")).examineImplementation(failure, host)
      : undefined;
  if (implementation)
    answer = { ...answer, places: [...(answer.places ?? []), ...implementation.places.map(answerLocation)] };
  const repair = implementation?.repair ?? (failure && repairOfModel(failure, call.settings, host));
  let latest = answer;
  if (repair && call.suggestSeconds === 0) latest = { ...answer, next: `${answer.next} ${howToAsk}` };
  else if (repair && call.suggestSeconds) {
    const line = createProgressLine(guardOutput(host.errors), "trying edits", host.now);
    const watch: RepairWatch = {
      supervisor: new Supervisor(host, { maxTime: call.suggestSeconds }),
      report(state) {
        line.show(`${state.tried} of ${state.candidates}`);
        latest = withSuggestions(answer, state);
        return send({ answer: latest, isFinal: false });
      },
    };
    await repair(watch)
      .finally(watch.supervisor.end)
      .catch((error) => {
        latest = {
          ...latest,
          next: `${latest.next} The search for edits failed because of a bug in Lockstep: ${error}`,
        };
      });
  }
  await send({ answer: latest, isFinal: true });
}

/** Runs the command. `failure` is the first event that reports a problem. */
async function runCommand({ args, seconds, errors }: ToolCall, main: Main, host: Host) {
  const written = { output: "", errors: "" };
  const parts: AnswerPart[] = [];
  let checks: readonly Checked[] = [];
  let failure: CommandEvent | undefined;
  const deadline = host.now() + (seconds + 1) * 1000;
  const listening: Host = {
    ...host,
    output: { write: (text) => (written.output += text), isTerminal: false, columns: 200 },
    errors: {
      ...host.errors,
      write(text) {
        if (text.startsWith(guardedEraseLine)) host.errors.write(text);
        else written.errors += text;
      },
    },
    // `--max-time` limits each configuration; `seconds` limits the whole call.
    onInterrupt(handler) {
      const timer = setTimeout(handler, Math.max(0, deadline - host.now()));
      return () => clearTimeout(timer);
    },
  };
  const listener: CommandListener = (event) => {
    const part = answerPartOf(event);
    if (event.kind === "conclusion") checks = event.conclusion.checks;
    const isProblem = mayBeFailure(part) && (part.next || part.places?.length || part.diagnostics?.length);
    if (!failure && isProblem) {
      failure = event;
      parts.unshift(part);
    } else parts.push({ ...part, places: [] });
  };
  const exit = await main(args, listening, listener, errors);
  const others = checks.map(exitCodeOf).filter((code) => code !== exitCodes.interrupted);
  const code = exit === exitCodes.interrupted ? worstExitCode([exitCodes.inconclusive, ...others]) : exit;
  const lists: AnswerPart = Object.fromEntries(
    listFields.map((field) => [field, parts.flatMap<unknown>((part) => part[field] ?? [])]),
  );
  const verdict = verdicts[code] ?? "violated";
  const first = parts.find((part) => part.verdict === verdict) ?? parts.find(mayBeFailure);
  const text = written.output + (verdict === "failed" ? written.errors : "");
  // Remove underlines, which would be misaligned once the padding is collapsed.
  const report = reportLines(text.replace(/^ *│ *\^+$/gm, "").replace(/ {3,}/g, "  "));
  const advice = verdict === "holds" ? nextAfterPass(parts, lists) : (first?.next ?? nextAfter(verdict, lists));
  const next = verdict === "warning" ? afterWarning : advice;
  const results = agreeingWith(checks, lists.results ?? [], verdict).map(({ summary: _, ...fields }) => fields);
  const answer: ToolAnswer = { verdict, next, ...lists, results, report };
  return { answer, wrong: failure };
}

const mayBeFailure = ({ verdict }: AnswerPart): boolean => verdict !== "holds" && verdict !== "inconclusive";

const afterWarning =
  "Nothing is violated, but the check does not pass: see `warnings`. Fix the cause of each. Only if one is intended, paste its `accept` line, with a true reason, and tell the user. Then call again.";

const verdicts: Readonly<Partial<Record<ExitCode, ToolAnswer["verdict"]>>> = {
  [exitCodes.holds]: "holds",
  [exitCodes.warning]: "warning",
  [exitCodes.missed]: "unexpected",
  [exitCodes.inconclusive]: "inconclusive",
  [exitCodes.deadlock]: "deadlock",
  [exitCodes.modelError]: "error",
  [exitCodes.internal]: "failed",
  [exitCodes.assumption]: "rejected",
  [exitCodes.input]: "rejected",
  [exitCodes.usage]: "rejected",
};

function nextAfterPass(parts: readonly AnswerPart[], { warnings = [] }: AnswerPart): string {
  const caveats = new Set(parts.flatMap(({ verdict, next }) => (verdict === "holds" && next ? [next] : [])));
  const withoutWarnings = parts.some(({ needsReview }) => needsReview) ? "The check passes." : "Nothing to fix.";
  return [
    warnings.length > 0 ? "The check passes. `warnings` has only advice and notes." : withoutWarnings,
    [...caveats].join(" ") ||
      "The verdict is valid only for the bounds in `within` and the notes in `report`; include them when you report it.",
  ].join(" ");
}

function nextAfter(verdict: ToolAnswer["verdict"], { diagnostics = [] }: AnswerPart): string {
  switch (verdict) {
    case "rejected":
      return diagnostics.some((one) => "fix" in one)
        ? "Apply the edits of each `fix` in `diagnostics`, last to first, fix the remaining diagnostics by hand, and call again."
        : "Fix the errors in `diagnostics` and call again. Use `explain` for details on a rule.";
    case "inconclusive":
      return "A limit was reached, so nothing is proved. Use smaller parameters (`set`) or one named `search` of a protocol, raise the limit named in `report` (`maxStates`, `maxMemory` or `maxTime`), or use `simulate`.";
    case "unexpected":
      return "A scenario failed, or a `check` did not give its expected verdict (see `report`). Fix the model; change the expectation only if it is out of date.";
    case "failed":
      return "This is a bug in Lockstep, not a verdict. Tell the user.";
    default:
      return "Fix the problem shown in `report` and call again.";
  }
}

function withSuggestions(answer: ToolAnswer, { suggestions, tried, candidates }: RepairState): ToolAnswer {
  if (candidates === 0) return answer;
  if (suggestions.length === 0) {
    const rest = tried < candidates ? `; a higher \`suggestSeconds\` would try up to ${candidates}` : "";
    return { ...answer, next: `${answer.next} None of the ${tried} small edits tried fixed it${rest}.` };
  }
  const caveat = "Each of the `suggestions` passed only what its `checked` states.";
  return {
    ...answer,
    // An added assumption, such as fairness, can hide the bug, so the advice to fix the model comes first.
    next: suggestions[0]?.assumes
      ? `${answer.next} ${caveat} Apply one only if the real system provides what it \`assumes\`.`
      : `${caveat} If one matches your intent, apply its edits and call again. Otherwise: ${answer.next}`,
    suggestions: suggestions.map(({ checked, assumes, ...fix }) => ({
      ...jsonFix(widenToLines(fix)),
      checked,
      assumes,
    })),
  };
}

/**
 * Widens a single edit to whole lines. These are easier to review, and to apply for an agent that replaces text instead
 * of counting columns.
 */
function widenToLines(fix: Fix): Fix {
  const [edit, another] = fix.edits;
  if (!edit || another) return fix;
  const { source, start, end } = edit.span;
  const left = source.text.slice(source.text.slice(0, start).lastIndexOf("\n") + 1, start);
  const [right = ""] = /.*/.exec(source.text.slice(end)) ?? [];
  return {
    ...fix,
    edits: [{ span: { source, start: start - left.length, end: end + right.length }, text: left + edit.text + right }],
  };
}
