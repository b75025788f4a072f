/**
 * Exports a run as a Mermaid sequence diagram. Mermaid cannot draw delayed messages, so each is drawn at the step where
 * it ends, and a late one names the step that sent it. Lanes get generated ids, because names such as `end` or `loop`
 * would be parsed as keywords.
 */

import type { MessageData, ResultData, RunData } from "./data.ts";
import { blockedLine, toneMarks } from "./labels.ts";

/** Mermaid rejects diagrams of more than 50,000 characters, and does not wrap lines. */
const limits = { characters: 45_000, line: 56, lines: 16 };

/** Escapes the characters that could end a statement, or start a comment, directive, markup, formula or code fence. */
const escaped = (text: string): string =>
  text
    .replace(/[\p{Cc}\p{Cs}\p{Bidi_Control}\u2028\u2029\ufb02¶]/gu, "·")
    .replace(/[#;%&<>"`$\\@]|:(?!=? |$)|(?<=wrap):/gi, (character) => `#${character.charCodeAt(0)};`)
    .trim() || "·";

function lines(texts: readonly string[], width = limits.line): string {
  const line = new RegExp(`\\S.{0,${width - 1}}(?=\\s|$)|\\S{${width}}`, "gsu");
  const all = texts.flatMap((text) => text.match(line) ?? []);
  return (all.length > limits.lines ? [...all.slice(0, limits.lines), "…"] : all).map(escaped).join("<br>") || "·";
}

/** Returns the diagram's source. Without a run, it shows only the verdict. */
export function mermaid(run: RunData | undefined, result: Pick<ResultData, "tone" | "verdict" | "notes">): string {
  const members = run?.lanes.flatMap((lane) => lane.members) ?? [];
  const lanes = members.length > 0 ? members : ["model"];
  const id = (name: string) => `p${lanes.indexOf(name) + 1}`;
  const allLanes = lanes.length > 1 ? `p1,p${lanes.length}` : "p1";
  // A note that spans several lanes does not grow to fit its text.
  const note = (texts: readonly string[], over = allLanes) =>
    `  Note over ${over}: ${lines(texts, over === "p1,p2" ? limits.line / 2 : limits.line)}`;
  const laneTitle = (name: string) => (run?.byzantine?.includes(name) ? `${name} (Byzantine)` : name);
  const head = ["sequenceDiagram", ...lanes.map((name) => `  participant ${id(name)} as ${lines([laneTitle(name)])}`)];
  const caveats = result.tone === "bad" ? [] : result.notes.map(({ text }) => note([text]));
  if (!run) return `${[...head, note([`${toneMarks[result.tone]} ${result.verdict}`]), ...caveats].join("\n")}\n`;

  const numberOf = (step: number) => run.steps[step]?.label ?? step;
  function arrow({ from, to, text, origin, begin, fate, late }: MessageData): string {
    const words = [
      origin !== "sent" && (origin === "kept" ? "again" : origin),
      fate !== "received" && fate,
      late && (origin === "sent" && begin > 0 ? `late, sent at ${numberOf(begin)}` : "late"),
    ].filter(Boolean);
    const line = { received: "->>", lost: "-x", dropped: "-x", "in flight": "--)" }[fate];
    return `  ${id(from)}${line}${id(to)}: ${lines([words.length > 0 ? `${text} (${words.join(", ")})` : text])}`;
  }

  const blocks = run.steps.map(({ process, lane = process, action, changes, fails }, step) => {
    const isOnLane = members.includes(lane);
    const namesProcess = lane !== process || (!isOnLane && process !== "–");
    const title = [fails && "✗", step > 0 && numberOf(step), namesProcess && process, action];
    const here = run.messages.filter(({ begin, end = begin }) => end === step);
    const isCause = ({ begin, origin }: MessageData) => begin < step || origin === "forged";
    const bars = (word: string, side: "begin" | "end") =>
      run.operations.filter((one) => one[side] === step).map((one) => ({ ...one, bar: `  ${word} ${id(one.client)}` }));
    return [
      ...here.filter(isCause).map(arrow),
      ...bars("activate", "begin").map(({ bar }) => bar),
      ...(step === 0 && changes.length === 0
        ? []
        : [note([title.filter(Boolean).join(" "), ...changes], isOnLane ? id(lane) : allLanes)]),
      ...bars("deactivate", "end").flatMap(({ bar, kind, client, text, fails }) =>
        kind || action.includes(text) ? [bar] : [note([fails ? `✗ ${text}` : text], id(client)), bar],
      ),
      ...here.filter((message) => !isCause(message)).map(arrow),
    ];
  });

  const remarks = run.remarks.filter(({ label }) => !["again", "cites", "fair"].includes(label));
  const blocked = run.blocked.map(blockedLine);
  const foot = [
    ...run.operations.filter(({ end }) => end === undefined).map(({ client }) => `  deactivate ${id(client)}`),
    ...(blocked.length > 0 ? [note(["blocked:", ...blocked])] : []),
    ...remarks.map(({ label, lines: [first, ...rest] }) => note([`${label}: ${first}`, ...rest])),
    ...caveats,
  ];
  head.push(note([`${toneMarks[run.tone]} ${run.title}`, ...(result.verdict === run.title ? [] : [result.verdict])]));
  // If the diagram is too long, keep its end, which has the violation.
  let first = blocks.length;
  let remaining = limits.characters - [...head, ...foot].join("\n").length;
  for (; first > 0; first--) {
    remaining -= blocks[first - 1]!.join("\n").length + 1;
    if (remaining < 0) break;
  }
  if (first > 0) {
    const open = run.operations.filter(({ begin, end = first }) => begin < first && end >= first);
    head.push(note([`… ${first - 1} steps not shown`]), ...open.map(({ client }) => `  activate ${id(client)}`));
  }
  const loop = Math.max(first, (run.loop ?? blocks.length) + 1);
  const repeated = blocks.slice(loop).flat();
  const ending = repeated.length > 0 ? ["  loop forever", ...repeated.map((line) => `  ${line}`), "  end"] : [];
  return `${[...head, ...blocks.slice(first, loop).flat(), ...ending, ...foot].join("\n")}\n`;
}
