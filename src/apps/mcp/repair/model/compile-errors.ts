/**
 * Repairs a compile error whose diagnostic has no fix, by inserting, deleting or replacing one token near it so that
 * the file has fewer errors.
 */
import {
  applyEdits,
  type Diagnostic,
  lineStarts,
  positionAt,
  type Span,
  spanAfter,
  spanBefore,
  spanText,
  wordsOfText,
} from "../../../../base/source/index.ts";
import { notCheckedText } from "../../../../base/support/index.ts";
import type { Job } from "../../../../checker/driver/index.ts";
import { allHold, checksOfResult } from "../../../../output/report/index.ts";
import { type CandidateFix, candidateFix, searchFixes, type Validation } from "../search/search.ts";
import { checkCandidate, holdsText, type RepairContext } from "./validator.ts";

export async function repairCompileError(error: Diagnostic, span: Span, context: RepairContext): Promise<void> {
  const { text } = span.source;
  const known = context.select(text).diagnostics.map(({ message }) => message);
  async function validate({ edits }: CandidateFix): Promise<Validation> {
    const { value: jobs = [], diagnostics } = context.select(applyEdits(text, edits));
    // The error may have masked others. Ignore new errors that have a fix or are on later lines, unless they are syntax
    // errors.
    const open = diagnostics.filter(({ fix, rule, message, span: place = span }) => {
      const isLater = positionAt(place.source, place.start).line > positionAt(span.source, span.end).line;
      return known.includes(message) || rule === "syntax" || rule === "unbalanced" || !(fix || isLater);
    });
    if (open.length >= known.length || open.some(({ message }) => !known.includes(message))) return undefined;
    const pass = await passOf(jobs, context);
    if (pass) return pass;
    return { checked: "this error is fixed, but the model does not hold yet", penalty: 2 + diagnostics.length };
  }
  await searchFixes(candidatesFor(error, span), validate, context);
}

/** Describes what was checked if every job holds. Returns undefined otherwise, or if there is no job. */
async function passOf(jobs: readonly Job[], context: RepairContext): Promise<Validation> {
  const notes: string[] = [];
  let penalty = 0;
  for (const job of jobs) {
    const result = await checkCandidate(job, context);
    if (!result || !allHold(checksOfResult(result))) return undefined;
    const others = job.otherConfigurations.map(({ name }) => name);
    notes.push(holdsText(result));
    if (job.wanted) notes.push(`only ${job.wanted.join(", ")}`);
    if (others.length > 0) notes.push(notCheckedText(others.join(", "), "other configurations"));
    penalty += result.warnings.length * 3;
  }
  return notes.length > 0 ? { checked: notes.join("; "), penalty } : undefined;
}

/** Returns the spans of the matches of `pattern` in `span`. */
const matches = (span: Span, pattern: RegExp): readonly Span[] =>
  [...spanText(span).matchAll(pattern)].map(({ index, 0: found }) => ({
    ...span,
    start: span.start + index,
    end: span.start + index + found.length,
  }));

function* candidatesFor({ rule, message, expected = "" }: Diagnostic, span: Span): Generator<CandidateFix> {
  const { source } = span;
  const file = { source, start: 0, end: source.text.length };
  const text = spanText(span);
  if (rule === "syntax" || rule === "unbalanced") {
    const wanted = [...expected.matchAll(/`([^` ]+)`/g)].map(([, token = ""]) => token);
    const rest = { ...span, end: lineStarts(source)[positionAt(source, span.start).line] ?? file.end };
    const previous = spanAfter({ ...span, end: source.text.slice(0, span.start).trimEnd().length });
    // Try later positions for a missing closing bracket first.
    const positions =
      rule === "syntax"
        ? [previous]
        : matches(rest, /[\p{L}\p{N}_]+|\S/gu)
            .map(spanAfter)
            .reverse();
    for (const [at, token] of [
      ...wanted,
      ...(rule === "syntax" ? [",", ":", "when", "=", "in", "action"] : []),
    ].entries()) {
      for (const place of positions)
        yield candidateFix(place, /^[,:)\]>]/.test(token) ? token : ` ${token}`, 1 + at / 10);
      yield candidateFix(span, token, 1.5 + at / 10);
    }
    yield candidateFix(span, "", 2.5);
  } else if (rule === "unbounded-integer" || /^(?:int|integer|nat|number)$/i.test(text)) {
    for (const type of matches(span, /\b(?:int|integer|nat|number)\b/gi))
      for (const high of [3, 9, 99]) yield candidateFix(type, `0..${high}`, 1 + high / 100);
  } else if (rule.startsWith("unknown-")) {
    for (const name of wordsOfText(source.text.replace(/\/\/.*/g, ""))) {
      yield candidateFix(span, name, name[0] === text[0] ? 1 : 1.5);
      if (name.length < 3) yield candidateFix(spanBefore(span), `${name}.`, 0.9);
    }
    yield candidateFix(spanBefore(span), "msg.", 0.8);
  } else if (rule === "type-mismatch") {
    for (const other of [`{${text}}`, `${text}.value`, `len(${text})`, `${text} != None`, `${text} != 0`])
      yield candidateFix(span, other, 1);
    const literals = ["False 0 None {} []".split(" "), ["True", "1"]];
    for (const place of matches(span, /\w+|\{\}|\[\]/g))
      for (const other of literals.find((group) => group.includes(spanText(place))) ?? [])
        yield candidateFix(place, other, 0.9);
  } else if (rule === "private-field") {
    for (const place of matches(file, /\b(?:durable|volatile)\b/g))
      yield candidateFix(place, "shared", 1, "the processes share memory");
  } else if (rule === "unordered") {
    for (const place of matches(file, /\bas \S+\[.*?\]/g)) yield candidateFix(spanAfter(place), " ordered", 1);
  } else if (rule === "unhandled-message") {
    for (const place of matches(file, /\bprocess .*?\{/g))
      yield candidateFix(spanAfter(place), `\n  on ${message.split(" ")[0]} { }`, 1, "the message should be ignored");
  }
}
