/**
 * What can be written at the cursor. The declaration that is being typed is put into a tree that was understood before, and
 * typed there: so `∀ p ∈ Node: p.` has its fields although no such text was ever analysed.
 */
import { compatible, configurations, lower, type Program, standardOf } from "../ir/index.ts";
import { spanText } from "../source/index.ts";
import {
  type Declaration,
  type Edit,
  fragmentAt,
  holeName,
  type Lexeme,
  type ProcessDeclaration,
  type TaskStep,
  type Unit,
  type VariantEdit,
} from "../syntax/index.ts";
import { familyConditions } from "./analysis.ts";
import type { Completion, Completions } from "./answers.ts";
import { describeSymbol } from "./describe.ts";
import { TypeFacts } from "./facts.ts";
import { keywordEntries } from "./glossary.ts";
import { UnitResolver } from "./resolve-unit.ts";
import { skeletonOf } from "./skeleton.ts";
import { caseSymbols, fieldSymbols, kindOfRole, memberNames, type SpecSymbol, type SpecSymbols } from "./symbols.ts";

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
  const { keywords, unit } = fragmentAt(text, lexemes, start, end);
  const names = unit ? programs.flatMap((program) => namesAtHole(program, unit)) : [];
  // Behind a point the grammar takes `on`, and before a field whatever begins a set.
  const isSelection =
    names[0]?.kind === "field" || (/[^.]\.$/.test(text.slice(start - 2, start)) && names[0]?.kind !== "action");
  const words = (isSelection ? [] : meaningful(keywords, unit)).map((label): Completion => {
    const { usage = "", doc = "" } = keywordEntries.get(label) ?? {};
    return { label, kind: "keyword", detail: usage, doc };
  });
  const seen = new Set([holeName]);
  return { start, end, items: [...names, ...words].filter(({ label }) => !seen.has(label) && seen.add(label)) };
}

/** Without those that the grammar takes only to refuse them in better words. */
function meaningful(keywords: readonly string[], unit: Unit | undefined): readonly string[] {
  const has = (word: string) => keywords.includes(word);
  const around = unit?.span.source.text ?? "";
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
  const known = program.units.find(({ name }) => name.text === fragment.name.text) ?? program.units.at(-1)!;
  const checks = fragment.declarations.filter((node) => node.kind === "check");
  const typed = [...fragment.declarations, ...(fragment.variant?.edits ?? [])];
  const whole = { ...known, declarations: merged(known.declarations, [...typed, ...checks.flatMap(familyConditions)]) };
  const small = skeletonOf(whole, ({ span }) => span.source === source);
  const facts = new TypeFacts();
  const { settings } = checks[0] ?? standardOf(configurations(known));
  lower({ ...program, variants: new Map() }, small, settings, { listener: facts });
  const { occurrences } = new UnitResolver(program, whole, facts).unit(fragment, small.declarations);
  const hole = occurrences.find(({ span, declares }) => !declares && spanText(span) === holeName);
  const expected = hole && facts.expected.get(hole.span);
  const typeOf = ({ type, typeAt }: SpecSymbol) => type ?? (typeAt && facts.types.get(typeAt));
  const fits = (symbol: SpecSymbol) => {
    const type = symbol.role === "type" || symbol.role === "process" ? undefined : typeOf(symbol);
    return expected && type && compatible(expected, type);
  };
  const all = hole?.candidates ?? [];
  const offered = fieldsAtHole(facts, source.text) ?? [...caseSymbols(expected), ...all.filter(fits), ...all];
  return offered.flatMap((symbol) =>
    (symbol.role === "members" ? memberNames(typeOf(symbol)).slice(0, mostMembers) : [symbol.name]).map((label) => {
      const { code, doc } = describeSymbol(symbol, facts, label);
      return { label, kind: kindOfRole[symbol.role], detail: code.replace(/\n.*/s, " …"), doc };
    }),
  );
}

/** Before its colon is typed, a field of a record reads like an item of a set. */
function fieldsAtHole({ expected }: TypeFacts, text: string): SpecSymbols | undefined {
  const at = text.indexOf(holeName);
  for (const [span, type] of expected) {
    if (type.kind !== "record" || span.source.text !== text || at < span.start || span.end < at) continue;
    const before = text.slice(span.start, at);
    const depth = before.split(/[([{]/).length - before.split(/[)\]}]/).length;
    if (depth !== 1 || !/^\{(?:.*,)?\s*$/s.test(before)) continue;
    return fieldSymbols(type).filter(({ name }) => !new RegExp(`[{,]\\s*${name}\\s*:`).test(spanText(span)));
  }
  return undefined;
}

type Part = Declaration | TaskStep;
type Typed = Part | VariantEdit | Edit<TaskStep>;

const labelOf = (part: Typed) =>
  "name" in part && `${"kind" in part ? part.kind.replace("open ", "") : ""} ${part.name.text}`;

/** What is typed takes the place of its older self. Of a process, a task or an object it is a part only: the rest stays. */
function merged<Known extends Part>(known: readonly Known[], typed: readonly Typed[]): readonly Known[] {
  let all: readonly Part[] = known;
  for (const edit of typed) {
    const part = "kind" in edit && edit.kind === "replace" ? edit.by : edit;
    const older = all.find((one) => labelOf(one) && labelOf(one) === labelOf(part));
    const newer = withRest(part, older);
    if (newer) all = older ? all.map((one) => (one === older ? newer : one)) : [...all, newer];
  }
  return all as readonly Known[];
}

function withRest(part: Typed, older: Part | undefined): Part | undefined {
  if (!("kind" in part)) return part;
  const edits = "edits" in part ? part.edits : [];
  const { body = [], steps = [], fields = [] } = (older ?? {}) as Partial<Record<"body" | "steps" | "fields", never[]>>;
  switch (part.kind) {
    case "process":
      return { ...part, body: merged(body, part.body) };
    case "open process":
      return older && { ...(older as ProcessDeclaration), body: merged(body, [...part.body, ...edits]) };
    case "task":
    case "open task":
      return { ...part, kind: "task", shared: true, steps: merged(steps, [...part.steps, ...edits]) };
    case "object":
      return { ...part, fields: merged(fields, part.fields) };
    case "remove":
    case "replace":
      return undefined;
    default:
      return part;
  }
}
