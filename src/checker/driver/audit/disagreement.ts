/** The error of an audit that finds a difference between the compiled engine and the interpreter. */
import { InternalError } from "../../../base/support/index.ts";
import { actionText, inFlightTexts, valueFormatter, valuesByOwner } from "../../counterexample/index.ts";
import type { Evaluation, Label, Machine, State } from "../../interpreter/index.ts";

/** A difference as plain data, so that a queue worker can send it. Each list has lines of text. */
export interface Disagreement {
  /** What was compared, such as "the invariant `Agreement`". */
  readonly subject: string;
  readonly state: readonly string[];
  readonly interpreter: readonly string[];
  readonly engine: readonly string[];
  /** Whether it is about states that symmetry reduction merges. */
  readonly isOfSymmetry?: boolean;
}

/** The library has no option that selects the interpreter. */
const remedies = {
  flags: { engine: "`--engine interpreter`, which is slower", symmetry: "`--symmetry off`", audit: "`--audit off`" },
  options: {
    engine: "the command line with `--engine interpreter`, which is slower",
    symmetry: '`symmetry: "off"`',
    audit: '`audit: "off"`',
  },
} as const;

/** Either evaluator may be the wrong one, so a disagreement is a bug in Lockstep and never a verdict. */
export class DisagreementError extends InternalError {
  readonly disagreement: Disagreement;

  /** `syntax` says whether the message names options as the command line or as the library does. */
  constructor(disagreement: Disagreement, syntax: keyof typeof remedies = "flags") {
    const { subject, state, interpreter, engine, isOfSymmetry } = disagreement;
    const remedy = remedies[syntax];
    const rows = Object.entries({ state, interpreter, engine }).flatMap(([label, lines]) =>
      lines.map((line, at) => `  ${(at === 0 ? label : "").padEnd(13)}${line}`),
    );
    super(
      [
        `the engine and the interpreter disagree about ${subject}`,
        ...rows,
        `To get a verdict, use ${isOfSymmetry ? remedy.symmetry : remedy.engine}.`,
        `${remedy.audit} gives the engine's verdict, which may be wrong.`,
      ].join("\n"),
    );
    this.disagreement = disagreement;
  }
}

/** A result of one evaluator: lines of text, and states. */
type Result = readonly (string | State)[];

export function disagree(
  machine: Machine,
  state: State,
  found: Pick<Disagreement, "subject" | "isOfSymmetry"> & { readonly interpreter: Result; readonly engine: Result },
): never {
  const lines = (result: Result): string[] =>
    result.flatMap((part) => (typeof part === "string" ? part : stateLines(machine, part)));
  throw new DisagreementError({
    ...found,
    state: lines([state]),
    interpreter: lines(found.interpreter),
    engine: lines(found.engine),
  });
}

function stateLines(machine: Machine, state: State): readonly string[] {
  return [
    ...valuesByOwner(state, machine).map(
      ({ owner, values }) => `${owner && `${owner}: `}${values.map(({ text }) => text).join(", ")}`,
    ),
    ...inFlightTexts(state, machine).map((text) => `in flight: ${text}`),
  ];
}

/** Formats the value of a formula, or its failure. */
export const evaluationText = (result: Evaluation): string =>
  "failure" in result ? `fails: ${result.failure.message}` : result.value ? "True" : "False";

/** Formats a step: "`s1.vote(2)`". */
export const stepText = (machine: Machine, label: Label): string =>
  `\`${label.self === undefined ? "" : `${label.self}.`}${actionText(label, valueFormatter(machine))}\``;
