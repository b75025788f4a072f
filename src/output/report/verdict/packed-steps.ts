/**
 * Lays out the steps of a long trace as short paragraphs. A message is spelled out where it is sent, and later steps
 * refer to that step: `on Vote from s2 #3`.
 */
import type { Row } from "../../../checker/counterexample/index.ts";
import { displayWidth, pad, wrap } from "../text/width.ts";
import type { CounterexampleOptions } from "./counterexample-options.ts";

/** The heading of the steps, and the lines of each. */
export interface StepLayout {
  readonly header: readonly string[];
  readonly steps: readonly (readonly string[])[];
}

interface Piece {
  readonly text: string;
  readonly paint?: (text: string) => string;
}

/** A table of steps or a report of up to this many lines is never shortened. */
export const screenLines = 24;

/** Whether paragraphs replace a table, given the heights of both: if it is long, and they save a quarter of its lines. */
export const prefersParagraphs = (table: number, paragraphs: number): boolean =>
  table > screenLines && paragraphs <= 0.75 * table;

export function packedSteps(rows: readonly Row[], { width, paint }: CounterexampleOptions): StepLayout {
  const widest = (texts: readonly string[]) => texts.reduce((most, text) => Math.max(most, displayWidth(text)), 0);
  const numberWidth = widest(rows.map(({ number }) => String(number)));
  const processWidth = widest(rows.map(({ process }) => process));
  const indent = numberWidth + processWidth + 6;
  const firstShown = rows[0]?.number ?? 0;
  let hasReferences = false;
  const steps = rows.map(({ number, process, action, changes, messages, history = [] }) => {
    let title = action;
    const taken: Piece[] = [];
    const sent: Piece[] = [];
    for (const { kind, text: whole, brief } of messages) {
      const text = brief && brief.sentIn >= firstShown ? brief.text : whole;
      hasReferences ||= text !== whole;
      // The handler's name already says what was received.
      const handler = text.replace(/^received/, "on");
      if (handler.startsWith(`${action} from `)) title = handler;
      else (kind === "sent" || kind === "dropped" ? sent : taken).push({ text, paint: paint.message });
    }
    const pieces = [...taken, ...[...history, ...changes].map((text) => ({ text })), ...sent];
    const start = `  ${paint.faint(pad(String(number), numberWidth))}  ${pad(process, processWidth)}  `;
    return paragraph({ text: title, paint: paint.strong }, pieces, width - indent).map(
      (line, at) => (at === 0 ? start : " ".repeat(indent)) + line,
    );
  });
  const legend = `process, action, what changed, messages${hasReferences ? " (#N: sent in step N)" : ""}`;
  const header = wrap(`${pad("#", numberWidth)}  ${legend}`, width - 2, " ".repeat(numberWidth + 2));
  return { header: header.map((line) => `  ${paint.faint(line)}`), steps };
}

/**
 * Fills lines with the title and then the pieces. Only a piece that is longer than a line is split, and it starts on
 * the current line if that saves one.
 */
export function paragraph(title: Piece, pieces: readonly Piece[], width: number): readonly string[] {
  const lines: string[] = [];
  let used = width;
  for (const [at, { text, paint = (plain: string) => plain }] of [title, ...pieces].entries()) {
    const separator = at === 1 ? "  " : " · ";
    const start = used + separator.length;
    const alone = wrap(text, width, "  ");
    // The filler stands for the text that is already on the line.
    const [first = "", ...rest] = wrap("_".repeat(Math.min(start, width)) + text, width, "  ");
    const isJoined = start + displayWidth(text.split(" ", 1)[0]!) <= width && rest.length < alone.length;
    if (isJoined) lines.push(lines.pop() + separator + paint(first.slice(start)));
    const added = isJoined ? rest : alone;
    lines.push(...added.map(paint));
    used = displayWidth(added.at(-1) ?? first);
  }
  return lines;
}
