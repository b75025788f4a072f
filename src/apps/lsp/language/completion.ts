/** Completion: the keywords that the grammar accepts at the cursor, and the names that are in scope there. */

import { type Source, spanText } from "../../../base/source/index.ts";
import { compatible, hasInterchangeable, type Program, type Type } from "../../../language/ir/index.ts";
import { fragmentAt, type Lexeme, type Unit } from "../../../language/syntax/index.ts";
import { describeSymbol } from "./describe.ts";
import { fieldsOfType, type TypeFacts } from "./facts.ts";
import { keywordEntries } from "./glossary.ts";
import { graft } from "./graft.ts";
import { caseSymbols, fieldSymbols, kindOfRole, memberNames, type SpecSymbol, type SpecSymbols } from "./symbols.ts";
import type { Completion, Completions } from "./types.ts";

const holeName = "_cursor_";
const maxMembers = 20;

export function completionsAt(
  text: string,
  lexemes: readonly Lexeme[],
  offset: number,
  programs: readonly Program[],
): Completions {
  const touched = lexemes.filter((one) => one.start <= offset && offset <= one.end);
  const { start, end } = touched.find(({ kind }) => kind === "name" || kind === "keyword") ?? {
    start: offset,
    end: offset,
  };
  if (touched.some((one) => one.start < offset && ["comment", "string", "number"].includes(one.kind)))
    return { start, end, items: [] };
  const { keywords, unit } = fragmentAt(text, lexemes, { kind: "name", text: holeName, start, end });
  const names = unit ? programs.flatMap((program) => namesAtHole(program, unit)) : [];
  // After a dot the grammar accepts any word, and at a record field anything that can start a set item. Offer no
  // keywords there.
  const isSelection = names[0]?.kind === "field" || /[^.]\.$/.test(text.slice(start - 2, start));
  const handlers = names[0]?.kind === "action" && !isScenario(unit) ? ["on"] : [];
  const words = (isSelection ? handlers : meaningful(keywords, unit)).map((label): Completion => {
    const { usage = "", doc = "" } = keywordEntries.get(label) ?? {};
    return { label, kind: "keyword", detail: usage, doc };
  });
  const seen = new Set([holeName]);
  return { start, end, items: [...names, ...words].filter(({ label }) => !seen.has(label) && seen.add(label)) };
}

const isScenario = (fragment: Unit | undefined): boolean => fragment?.declarations.at(-1)?.kind === "run";

/** Removes the keywords that the grammar accepts only to give a better error message. */
function meaningful(keywords: readonly string[], unit: Unit | undefined): readonly string[] {
  const has = (word: string) => keywords.includes(word);
  const around = unit?.span.source.text.replace(/\/\/.*/g, "") ?? "";
  const refused = [
    has("param") && "durable volatile shared on task",
    has("action") && !has("param") && "state",
    has("action") && !unit?.variant && "replace remove",
    has("op") && "durable volatile shared ghost",
    unit?.kind === "model" && "axiom",
    unit?.kind === "theory" && "lemma proof",
    !/\bprocess\s/.test(around) && "send broadcast start stop",
    !/\bon\s/.test(around) && "reply",
    !/\bstep\s/.test(around) && "goto",
  ].flatMap((words) => (words ? words.split(" ") : []));
  return keywords.filter((word) => !refused.includes(word));
}

function namesAtHole(program: Program, fragment: Unit): readonly Completion[] {
  const { source } = fragment.span;
  if (!source.text.includes(holeName)) return [];
  const { occurrences, facts } = graft(program, fragment);
  const hole = occurrences.find(({ span, declares }) => !declares && spanText(span) === holeName);
  const expected = hole && facts.expected.get(hole.span);
  const typeOf = ({ type, typeAt }: SpecSymbol) => type ?? (typeAt && facts.types.get(typeAt));
  const fits = (symbol: SpecSymbol) => {
    const type = symbol.role === "type" || symbol.role === "process" ? undefined : typeOf(symbol);
    return expected && type && compatible(expected, type);
  };
  const all =
    hole?.candidates.filter(
      (one) => isScenario(fragment) || !one.role.startsWith("member") || !isInterchangeable(typeOf(one)),
    ) ?? [];
  const offered = fieldsAtHole(facts, source) ?? [...caseSymbols(expected), ...all.filter(fits), ...all];
  // After `Data.`, the symbol of `Data.s[1..N]` is named `s`.
  const membersOf = (symbol: SpecSymbol) =>
    memberNames(typeOf(symbol))
      .slice(0, maxMembers)
      .map((name) => name.split(".").slice(-symbol.name.split(".").length).join("."));
  return offered.flatMap((symbol) =>
    (symbol.role === "members" ? membersOf(symbol) : [symbol.name]).map((label) => {
      const { code, doc } = describeSymbol(symbol, facts, label);
      return { label, kind: kindOfRole[symbol.role], detail: code.replace(/\n.*/s, " …"), doc };
    }),
  );
}

/** Members of a symmetric type may be named only in scenarios. */
const isInterchangeable = (type: Type | undefined): boolean => type !== undefined && hasInterchangeable(type);

/**
 * Completes a record field. Until its colon is typed, a field parses as a set item. If the record type is not known
 * yet, as in `append { term: 1,`, every record type that has the fields typed so far is a candidate.
 */
function fieldsAtHole({ expected, types }: TypeFacts, source: Source): SpecSymbols | undefined {
  const at = source.text.indexOf(holeName);
  for (const [span, written] of types) {
    if (span.source !== source || at < span.start || span.end < at) continue;
    const before = source.text.slice(span.start, at);
    const depth = before.split(/[([{]/).length - before.split(/[)\]}]/).length;
    if (depth !== 1 || !/^\{(?:.*,)?\s*$/s.test(before)) continue;
    const given = fieldsOfType(written).flatMap(({ name }) => (name === holeName ? [] : name));
    const hasGiven = (type: Type) =>
      given.length > 0 && given.every((name) => fieldsOfType(type).some((one) => one.name === name));
    const wanted = expected.get(span);
    const records = wanted?.kind === "record" ? [wanted] : [...new Set(types.values())].filter(hasGiven);
    return records.length > 0 ? records.flatMap(fieldSymbols).filter(({ name }) => !given.includes(name)) : undefined;
  }
  return undefined;
}
