/** Sorts the messages of `compare` and `simulate` into their kinds, gives each warning its `accept` line, and judges them. */

import { type OptionSyntax, shellQuote } from "../base/options/index.ts";
import { commandLinePath, type Diagnostic, severityOf, warningsForConformance } from "../base/source/index.ts";
import type { ProtocolWarning } from "../conformance/compare/index.ts";
import type { Options, Protocol } from "../conformance/protocol/definition/index.ts";
import { bundledOriginalOf } from "../host/model-path.ts";
import { collectedCodeWarnings } from "../output/report/conformance/index.ts";
import {
  type Checked,
  type JudgedWarnings,
  type judgedFields,
  judgedRecord,
  judgeWarnings,
  type ResultRecord,
  type Verbosity,
  type Warning,
  WarningCollector,
} from "../output/report/index.ts";
import { type Definition, settingsOf } from "./definition.ts";
import { usesFlags } from "./inherited-settings.ts";

export type VerdictOptions = Pick<Options, "strict" | "accept"> & Verbosity;

/** What an entry point needs to conclude a check of code. */
export interface CodeVerdict<Result extends ResultRecord = ResultRecord> {
  /** The result as plain data. */
  readonly record: Result & ReturnType<typeof judgedFields>;
  readonly judged: JudgedWarnings;
  /** Without those that `judgeWarnings` adds. */
  readonly checks: readonly Checked[];
  readonly warnings: readonly Warning[];
  readonly strict: boolean;
}

/** What one search or one campaign has noticed. */
interface Messages {
  readonly ofCode: readonly ProtocolWarning[];
  readonly ofModel: readonly Diagnostic[];
  readonly suite: Pick<Checked, "suite" | "file">;
}

export interface JudgedMessages extends Pick<Messages, "ofCode" | "ofModel"> {
  /** Both lists together. */
  readonly warnings: readonly Warning[];
  readonly failing: readonly Warning[];
}

/** `entries` are those that `accept` needs for it, if it is about several things. */
type Message = Diagnostic & { readonly call?: string; readonly entries?: readonly string[] };

/** Whether a warning is about the choice of the model or its settings. The others are accepted by a comment in its text. */
const isOfSelection = ({ rule, span }: Diagnostic): boolean =>
  rule === "first-model" || rule === "overridden-setting" || !span || span.source.path === commandLinePath;

export class MessageJudge {
  readonly strict: boolean;
  readonly accepted: readonly string[];
  readonly #definition: Definition;
  /** The entries of `accept` that the warnings so far need. */
  readonly #needed = new Set<string>();
  readonly #usesFlags: boolean;

  constructor(definition: Definition, options: VerdictOptions, syntax: OptionSyntax) {
    const { strict, accept = [] } = settingsOf(definition);
    this.strict = Boolean(options.strict || strict);
    this.#definition = definition;
    this.accepted = [...accept, ...(options.accept ?? [])];
    this.#usesFlags = usesFlags(definition.file, syntax);
  }

  judge({ suite, ...found }: Messages): JudgedMessages {
    const code = found.ofCode.map((one) => this.#withKind(one));
    const relevant = warningsForConformance(found.ofModel);
    const selection = relevant.filter(isOfSelection).map((one) => this.#withKind(one));
    const isOpen = (one: Message): boolean => one.severity === "warning" && one.accept === undefined;
    // An object has only one `accept`, so the line lists all that the definition needs.
    for (const one of [...code, ...selection].filter(isOpen))
      for (const entry of entriesOf(one)) this.#needed.add(entry);
    const line = this.#acceptLine([...this.#needed]);
    const withLine = <One extends Message>(one: One): One => (isOpen(one) ? { ...one, accept: line } : one);
    const ofCode = code.map(withLine);
    const ofText = relevant.filter((one) => !isOfSelection(one));
    const ofModel = [...ofText, ...selection.map(withLine)];
    const warnings = [...ofModel, ...collectedCodeWarnings(ofCode, suite)];
    return { ofCode, ofModel, warnings, failing: judgeWarnings([], warnings, this).failing };
  }

  /** Completes the result of the run. */
  verdict<Result extends ResultRecord>(
    record: Result,
    checks: readonly Checked[],
    found: readonly Warning[],
  ): CodeVerdict<Result> {
    const warnings = new WarningCollector().add(found);
    const judged = judgeWarnings(checks, warnings, this);
    return { record: judgedRecord(record, judged, "inconclusive"), judged, checks, warnings, strict: this.strict };
  }

  #withKind<One extends Message>(message: One): One {
    const isNote =
      entriesOf(message).every((one) => this.accepted.includes(one)) || isAboutBundledPart(message, this.#definition);
    return { ...message, severity: isNote ? "note" : severityOf(message) };
  }

  #acceptLine(names: readonly string[]): string {
    return this.#usesFlags
      ? [...new Set(names)].map((name) => `--accept ${shellQuote(name)}`).join(" ")
      : `accept: ${listText([...this.accepted, ...names])},`;
  }
}

const listText = (items: readonly string[]): string =>
  `[${[...new Set(items)].map((item) => JSON.stringify(item)).join(", ")}]`;

/** The entries of `accept` for a warning, such as `side-effect Date.now`. */
const entriesOf = ({ rule, call, entries }: Message): readonly string[] =>
  entries ?? [call === undefined ? rule : `${rule} ${call}`];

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
    ["ignored-name", "absent-variable", "incomplete-simulation", "never-exercised"].includes(rule) &&
    Object.entries(processes).every(([kind, code]) => code === original.processes[kind]) &&
    Object.entries(others).every(
      ([name, value]) => adaptable.includes(name) || value === original[name as keyof Protocol],
    )
  );
}
