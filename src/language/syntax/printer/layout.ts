/**
 * A pretty-printer in the style of Wadler and Oppen. A document is text with optional line breaks, and `render` fits as
 * much on each line as the width allows. A group takes all of its breaks or none, and outer groups break first.
 */

import { characters } from "../lexer/columns.ts";

export type Doc =
  | string
  | readonly Doc[]
  | { readonly kind: "line"; readonly flat: string; readonly hard: boolean }
  | { readonly kind: "group"; readonly content: Doc; readonly breaks: boolean; readonly hasPendingComment: boolean }
  | { readonly kind: "indent"; readonly content: Doc }
  /** Indents the lines inside to the column where the content starts. */
  | { readonly kind: "align"; readonly content: Doc }
  /** Text that depends on whether the enclosing group is broken or flat. */
  | { readonly kind: "choice"; readonly broken: string; readonly flat: string }
  /** Text that is deferred to the end of the line, used for comments. */
  | { readonly kind: "suffix"; readonly text: string };

export const line: Doc = { kind: "line", flat: " ", hard: false };
export const softLine: Doc = { kind: "line", flat: "", hard: false };
export const hardLine: Doc = { kind: "line", flat: "", hard: true };
/** Ends a line and leaves one blank. */
export const blankLine: readonly Doc[] = [hardLine, hardLine];

export const indent = (...content: Doc[]): Doc => ({ kind: "indent", content });
export const align = (...content: Doc[]): Doc => ({ kind: "align", content });
export const choice = (broken: string, flat: string): Doc => ({ kind: "choice", broken, flat });
export const suffix = (text: string): Doc => ({ kind: "suffix", text });

interface Walk {
  breaks: boolean;
  /** A comment is pending until the end of the line. */
  hasPendingComment: boolean;
}

/**
 * Determines whether a group must break: it must if it contains a hard line break, or a comment followed by a line
 * break.
 */
function walk(layout: Doc, state: Walk): void {
  if (typeof layout === "string") return;
  if (!("kind" in layout)) {
    for (const part of layout) walk(part, state);
  } else if (layout.kind === "line") {
    if (layout.hard || state.hasPendingComment) state.breaks = true;
    state.hasPendingComment = false;
  } else if (layout.kind === "suffix") state.hasPendingComment = true;
  else if (layout.kind === "group") {
    state.breaks ||= layout.breaks;
    state.hasPendingComment ||= layout.hasPendingComment;
  } else if (layout.kind !== "choice") walk(layout.content, state);
}

function makeGroup(content: Doc, broken: boolean): Doc {
  const state: Walk = { breaks: broken, hasPendingComment: false };
  walk(content, state);
  return { kind: "group", content, ...state };
}

export const group = (...content: Doc[]): Doc => makeGroup(content, false);
/** A group that always breaks. */
export const brokenGroup = (...content: Doc[]): Doc => makeGroup(content, true);

export function intersperse(items: readonly Doc[], separator: Doc): Doc[] {
  return items.flatMap((item, index) => (index === 0 ? [item] : [separator, item]));
}

interface Task {
  readonly layout: Doc;
  readonly indentation: number;
  readonly flat: boolean;
}

/** Whether `task`, printed flat, and the text after it up to the next possible break fit in `available` columns. */
function fits(task: Task, rest: readonly Task[], available: number): boolean {
  const tasks = [task];
  let left = available;
  let following = rest.length;
  while (left >= 0) {
    const next = tasks.pop() ?? rest[--following];
    if (!next) return true;
    const { layout, flat } = next;
    if (typeof layout === "string") left -= layout.length;
    else if (!("kind" in layout)) {
      for (let index = layout.length - 1; index >= 0; index--) tasks.push({ ...next, layout: layout[index] ?? "" });
    } else if (layout.kind === "line") {
      if (!flat || layout.hard) return true;
      left -= layout.flat.length;
    } else if (layout.kind === "choice") left -= (flat ? layout.flat : layout.broken).length;
    else if (layout.kind === "group") tasks.push({ ...next, layout: layout.content, flat: flat && !layout.breaks });
    else if (layout.kind !== "suffix") tasks.push({ ...next, layout: layout.content });
  }
  return false;
}

/** Renders `layout` within `width` columns where possible, with two-space indentation and no trailing whitespace. */
export function render(layout: Doc, width: number): string {
  const lines: string[] = [];
  let current = "";
  let indentationHere = 0;
  let suffixes: string[] = [];
  const tasks: Task[] = [{ layout, indentation: 0, flat: false }];
  const endLine = () => {
    // If several comments are pending, the last stays on the line and the others go above it. That placement is stable
    // when reformatting.
    const last = current.trimStart().startsWith("//") ? undefined : suffixes.pop();
    for (const above of suffixes) lines.push(" ".repeat(indentationHere) + above);
    lines.push(current.replace(/ +$/, "") + (last === undefined ? "" : `  ${last}`));
    suffixes = [];
  };
  for (let task = tasks.pop(); task; task = tasks.pop()) {
    const { layout: at, indentation, flat } = task;
    if (typeof at === "string") current += at;
    else if (!("kind" in at)) {
      for (let index = at.length - 1; index >= 0; index--) tasks.push({ ...task, layout: at[index] ?? "" });
    } else if (at.kind === "suffix") suffixes.push(at.text);
    else if (at.kind === "choice") current += flat ? at.flat : at.broken;
    else if (at.kind === "indent") tasks.push({ layout: at.content, indentation: indentation + 2, flat });
    else if (at.kind === "align") tasks.push({ layout: at.content, indentation: characters(current), flat });
    else if (at.kind === "group") {
      const whole: Task = { layout: at.content, indentation, flat: true };
      const onOneLine = !at.breaks && (flat || fits(whole, tasks, width - current.length));
      tasks.push(onOneLine ? whole : { ...whole, flat: false });
    } else if (flat && !at.hard) current += at.flat;
    else {
      endLine();
      current = " ".repeat(indentation);
      indentationHere = indentation;
    }
  }
  endLine();
  return lines.join("\n");
}
