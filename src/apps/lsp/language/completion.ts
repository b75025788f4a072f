/** What can be written at the cursor: the keywords that the grammar takes, and whatever a name in that place could mean. */

import { type Source, spanText } from "../../../base/source/index.ts";
import { compatible, hasInterchangeable, type Program, type Type } from "../../../language/ir/index.ts";
import { fragmentAt, type Lexeme, type Unit } from "../../../language/syntax/index.ts";
import type { Completion, Completions } from "./answers.ts";
import { describeSymbol } from "./describe.ts";
import { fieldsOfType, type TypeFacts } from "./facts.ts";
import { keywordEntries } from "./glossary.ts";
import { graft } from "./graft.ts";
import { caseSymbols, fieldSymbols, kindOfRole, memberNames, type SpecSymbol, type SpecSymbols } from "./symbols.ts";

const holeName = "_cursor_";
const mostMembers = 20;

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
  // The grammar takes any word behind a point, and before a field whatever begins a set.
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

/** Without those that the grammar takes only to refuse them in better words. */
function meaningful(keywords: readonly string[], unit: Unit | undefined): readonly string[] {
  const has = (word: string) => keywords.includes(word);
  const around = unit?.span.source.text.replace(/\/\/.*/g, "") ?? "";
  const refused = [
    has("param") && "durable volatile shared on task",
    has("action") && !has("param") && "state",
    has("action") && !unit?.variant && "replace remove",
    has("op") && "durable volatile shared ghost",
    unit?.kind === "model" && "axiom",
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
  return offered.flatMap((symbol) =>
    (symbol.role === "members" ? memberNames(typeOf(symbol)).slice(0, mostMembers) : [symbol.name]).map((label) => {
      const { code, doc } = describeSymbol(symbol, facts, label);
      return { label, kind: kindOfRole[symbol.role], detail: code.replace(/\n.*/s, " …"), doc };
    }),
  );
}

/** Only scenarios may name such members. */
const isInterchangeable = (type: Type | undefined): boolean => type !== undefined && hasInterchangeable(type);

/**
 * Before its colon is typed, a field of a record reads like an item of a set. In `append { term: 1,` nothing says yet which
 * record is meant: then it is any that has the fields so far.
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
