/** Sorts the messages of `compare` and `simulate` into their kinds, gives each warning its `accept` line, and judges them. */

import { resolve } from "node:path";
import { type OptionSyntax, shellQuote } from "../base/options/index.ts";
import { commandLinePath, type Diagnostic, severityOf, warningsForConformance } from "../base/source/index.ts";
import type { ProtocolWarning } from "../conformance/compare/index.ts";
import type { Options, Protocol } from "../conformance/protocol/definition/index.ts";
import { bundledOriginalOf } from "../host/model-path.ts";
import { isOwn } from "../host/own-modules.ts";
import { cuttingBoundsOf, type Model } from "../language/ir/index.ts";
import { collectedCodeWarnings } from "../output/report/conformance/index.ts";
import { type Checked, judgeWarnings, type Warning } from "../output/report/index.ts";
import type { GrowthGuess } from "../traces/logs/index.ts";
import { type Definition, settingsOf } from "./definition.ts";

export type VerdictOptions = Pick<Options, "strict" | "accept">;

/** What an entry point needs to conclude a check of code. */
export interface CodeVerdict {
  /** Without those that `judgeWarnings` adds. */
  readonly checks: readonly Checked[];
  readonly warnings: readonly Warning[];
  readonly strict: boolean;
}

/** What one search or one campaign has noticed. */
interface Messages {
  readonly ofCode: readonly ProtocolWarning[];
  readonly ofModel: readonly Diagnostic[];
  /** The guesses of `grow` on which a pass would rest. */
  readonly guesses: readonly GrowthGuess[];
  readonly suite: Pick<Checked, "suite" | "file">;
}

export interface JudgedMessages extends Pick<Messages, "ofCode" | "ofModel"> {
  /** Both lists together. */
  readonly warnings: readonly Warning[];
  readonly failing: readonly Warning[];
}

type Message = Diagnostic & { readonly call?: string };

/** Whether a warning is about the choice of the model or its settings. The others are accepted by a comment in its text. */
const isOfSelection = ({ rule, span }: Diagnostic): boolean =>
  rule === "first-model" || rule === "overridden-setting" || !span || span.source.path === commandLinePath;

export class MessageJudge {
  readonly strict: boolean;
  readonly #definition: Definition;
  readonly #accepted: readonly string[];
  /** Whether the user has no file to paste a line into, as with a bundled protocol or `--run`. */
  readonly #usesFlags: boolean;

  constructor(definition: Definition, options: VerdictOptions, syntax: OptionSyntax) {
    const { strict, accept = [] } = settingsOf(definition);
    this.strict = Boolean(options.strict || strict);
    this.#definition = definition;
    this.#accepted = [...accept, ...(options.accept ?? [])];
    this.#usesFlags = syntax === "flags" && (definition.file.endsWith(".spec") || isOwn(resolve(definition.file)));
  }

  judge({ suite, ...found }: Messages): JudgedMessages {
    const guesses = found.guesses.filter((one) => !isDeclaredGuess(one, this.#definition));
    const grow = this.#growLine(guesses);
    const code = [...guessWarnings(guesses), ...found.ofCode]
      .map((one) => (one.rule === "widened-type" ? { ...one, accept: grow } : one))
      .map((one) => this.#withKind(one));
    const relevant = warningsForConformance(found.ofModel);
    const selection = relevant.filter(isOfSelection).map((one) => this.#withKind(one));
    const isOpen = (one: Message): boolean => one.severity === "warning" && one.accept === undefined;
    // An object has only one `accept`, so the line lists all that the definition needs.
    const line = this.#acceptLine([...code, ...selection].filter(isOpen).map(nameOf));
    const withLine = <One extends Message>(one: One): One => (isOpen(one) ? { ...one, accept: line } : one);
    const ofCode = code.map(withLine);
    const ofText = relevant.filter((one) => !isOfSelection(one));
    const ofModel = [...ofText, ...selection.map(withLine)];
    const warnings = [...ofModel, ...collectedCodeWarnings(ofCode, suite)];
    return { ofCode, ofModel, warnings, failing: judgeWarnings([], warnings, this).failing };
  }

  #withKind<One extends Message>(message: One): One {
    const isNote = this.#accepted.includes(nameOf(message)) || isAboutBundledPart(message, this.#definition);
    return { ...message, severity: isNote ? "note" : severityOf(message) };
  }

  #acceptLine(names: readonly string[]): string {
    return this.#usesFlags
      ? [...new Set(names)].map((name) => `--accept ${shellQuote(name)}`).join(" ")
      : `accept: ${listText([...this.#accepted, ...names])},`;
  }

  /** Undefined if no `grow` allows what was guessed, because a type has grown that no parameter sizes. */
  #growLine(guesses: readonly GrowthGuess[]): string | undefined {
    const names = [...new Set(guesses.flatMap(({ grow }) => grow))];
    if (names.length === 0 || guesses.some(({ widened }) => widened.length > 0)) return undefined;
    return this.#usesFlags ? names.map((name) => `--grow ${shellQuote(name)}`).join(" ") : `grow: ${listText(names)},`;
  }
}

const listText = (items: readonly string[]): string =>
  `[${[...new Set(items)].map((item) => JSON.stringify(item)).join(", ")}]`;

/** The entry of `accept` for a warning, such as `side-effect Date.now`. */
const nameOf = ({ rule, call = rule }: Message): string => (call === rule ? rule : `${rule} ${call}`);

/** The `grow` of a bundled protocol does not restrict another model, but a guess that stays within it needs no warning. */
function isDeclaredGuess({ grow, widened }: GrowthGuess, definition: Definition): boolean {
  const declared = definition.kind === "protocol" ? definition.protocol.grow : undefined;
  return declared !== undefined && widened.length === 0 && grow.every((name) => declared.includes(name));
}

/**
 * Leaves out the guesses that the model's text declares. With `action write bound version < Max`, `Max` only limits the
 * search, so raising it assumes nothing.
 */
export function guessesBeyondBounds(guesses: readonly GrowthGuess[], model: Model): readonly GrowthGuess[] {
  const ofBounds = cuttingBoundsOf(model).bounds.flatMap(({ settings }) => settings.map(({ name }) => name));
  return guesses.filter(({ grow, widened }) => widened.length > 0 || grow.some((name) => !ofBounds.includes(name)));
}

function guessWarnings(guesses: readonly GrowthGuess[]): readonly ProtocolWarning[] {
  if (guesses.length === 0) return [];
  const all = (part: keyof GrowthGuess): string => [...new Set(guesses.flatMap((one) => one[part]))].join(", ");
  const grown = [all("grow"), all("widened")].filter(Boolean).join(", ");
  const forTypes = all("widened") && `give ${all("widened")} a parameter as its limit; `;
  return [
    {
      ...{ rule: "widened-type", call: "widened-type" },
      message: `the code exceeds the model's sizes, and passes only on the guess that ${grown} may grow`,
      hint: `${forTypes}list the parameters that only keep the model small in \`grow\`; if the sizes are rules of your system, write \`grow: []\``,
    },
  ];
}

/** The properties with which a user runs a bundled protocol at other sizes, or against another model. */
const adaptable: readonly string[] = [
  ...["model", "config", "set", "runs", "grow", "searches", "within", "maxStates", "maxMatchStates"],
  ...["partial", "partialDesign", "unchecked", "strict", "accept"],
];

/**
 * Whether a message is about a part of a bundled protocol that the user has not written, and so cannot correct. For
 * example, a parameter may turn off the input for which that protocol declares `readings`.
 */
function isAboutBundledPart({ rule }: Message, definition: Definition): boolean {
  const original = definition.kind === "protocol" && bundledOriginalOf(definition.protocol);
  if (!original) return false;
  const { processes, ...others } = definition.protocol;
  if (rule === "overridden-setting") return others.set === original.set;
  return (
    ["ignored-name", "absent-variable", "incomplete-simulation"].includes(rule) &&
    Object.entries(processes).every(([kind, code]) => code === original.processes[kind]) &&
    Object.entries(others).every(
      ([name, value]) => adaptable.includes(name) || value === original[name as keyof Protocol],
    )
  );
}
