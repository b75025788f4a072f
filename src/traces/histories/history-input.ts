/**
 * Prepares a history file for checking. Every operation must have an unambiguous meaning for the object; the history is
 * cut before the first one that does not.
 */
import { shellQuote } from "../../base/options/index.ts";
import type { Diagnostic, Phase } from "../../base/source/index.ts";
import { groupBy } from "../../base/support/index.ts";
import { type ByteSource, lineSpan, lineText } from "../input/index.ts";
import { type AlternativeInterpretation, findAlternatives } from "./alternative-interpretations.ts";
import { guessedFieldOf, unclearResultDoubt, withoutGuessedResults } from "./guessed-results.ts";
import { type HistoryFile, maxErrors, readHistory, sourceOf } from "./history-file.ts";
import { detectKeys } from "./independent-keys.ts";
import { type Choices, type HistoryOptions, type InterpretedHistory, interpret } from "./interpret.ts";
import { isWeakIsolation } from "./isolation-levels.ts";
import { mixedTypes, nullKey } from "./mixed-types.ts";
import { prefixOf } from "./pairing.ts";
import type { Specification } from "./sequential-object.ts";
import { strayFieldDoubt } from "./stray-fields.ts";
import { countTies } from "./ties.ts";

export interface HistoryInput extends HistoryFile {
  /** The primary interpretation. Undefined if errors leave nothing to check. */
  readonly about?: InterpretedHistory;
  readonly alternatives: readonly AlternativeInterpretation[];
  /** The history was cut at an unsupported operation, so the object or the interpretation may be wrong. */
  readonly hasInvalidOperations: boolean;
  /** The number of pairs of operations whose order equal timestamps leave open. */
  readonly ties?: number;
  /** Notes on the assumptions made while reading. */
  readonly notes: readonly string[];
  /** What is not checked, although it may matter. */
  readonly warnings?: readonly Diagnostic[];
}

/** `file` is the result of `readHistory` for the same source and options. */
export function prepareHistory(
  path: string,
  source: ByteSource | Uint8Array,
  options: HistoryOptions,
  file = readHistory(path, source, options),
): HistoryInput {
  const open = sourceOf(source);
  const spanAt = (line: number) => lineSpan(path, line, lineText(open, line));
  const { timeConflict, timeDoubt } = file;
  const detected = options.keyed === undefined ? detectKeys(file.history.operations) : undefined;
  const hasIntervals = file.history.operations.some(({ isInterval }) => isInterval);
  const choices: Choices = {
    keys: options.keyed || detected === "certain" ? "pairs" : undefined,
    clock: hasIntervals ? "time" : options.order === "time" ? (timeConflict?.clock ?? "time") : undefined,
  };
  const notes = [
    ...(detected === "certain" ? ["values were read as [key value] pairs; --no-keyed turns that off"] : []),
    ...ignoredFieldsNote("invocations", file.annotations),
  ];
  let input: HistoryInput = { ...file, alternatives: [], hasInvalidOperations: false, notes };
  const refused = (...more: readonly Diagnostic[]) => ({ ...input, diagnostics: [...input.diagnostics, ...more] });
  if (file.history.operations.length === 0 && file.diagnostics.length === 0) {
    const hint =
      "a history lists invocations and completions as JSON, EDN or Jepsen's text log (`lockstep explain code/history`)";
    return refused({ rule: "no-operations", message: `\`${path}\` has no operations`, hint });
  }
  if (hasIntervals && options.order === "lines") {
    const message = `\`${path}\` has one record per operation, so only its times can order it`;
    return refused({ rule: "usage", message, hint: "omit `--order lines`" });
  }

  let specified: Phase<Specification> | undefined;
  const specifyOnce: HistoryOptions["specify"] = (operations) => {
    specified ??= options.specify(operations);
    return specified;
  };
  let interpretation: InterpretedHistory | undefined;
  while (!interpretation) {
    const { history, cutAt = Number.POSITIVE_INFINITY } = input;
    if (history.operations.length === 0) return input;
    const outcome = interpret(path, history.operations, choices, { ...options, specify: specifyOnce });
    if ("diagnostics" in outcome) return refused(...outcome.diagnostics);
    if ("specification" in outcome) interpretation = outcome;
    else {
      const plainFile = withoutGuessedResults(
        file,
        outcome.misfits.map(({ operation }) => operation),
        options,
      );
      const plain = plainFile && prepareHistory(path, source, options, plainFile);
      if (plain?.diagnostics.length === file.diagnostics.length) return plain;
      const errors = outcome.misfits.slice(0, maxErrors).map(({ operation, problem, hint, isInResult }): Diagnostic => {
        const span = spanAt((isInResult && operation.lastLine) || operation.firstLine);
        const keyed = detected === "possible" ? ". If values are [key value] pairs, pass `--keyed`" : "";
        return { rule: "history-operation", span, message: problem, ...(hint && { hint: hint + keyed }) };
      });
      // The lines before an error are a prefix of the history only if the lines are in time order.
      if (choices.clock || input.hasInvalidOperations) return input.hasInvalidOperations ? input : refused(...errors);
      const { begin, firstLine } = outcome.misfits.reduce((a, b) =>
        b.operation.begin < a.operation.begin ? b : a,
      ).operation;
      input = {
        ...refused(...errors),
        history: prefixOf(history, begin),
        cutAt: Math.min(firstLine, cutAt),
        hasInvalidOperations: true,
      };
    }
  }
  const unchecked = new Set([...(interpretation.object?.uncheckedFields ?? []), ...(file.resultAnnotations ?? [])]);
  const doubts = [
    ...(timeDoubt && !options.order && !isWeakIsolation(options.isolation) ? [timeDoubt] : []),
    ...[...(file.strayFields ?? [])].map(([field, line]) => strayFieldDoubt(field, line)),
    ...(interpretation.object?.unclearResults ?? []).map((one) => unclearResultDoubt(one, options)),
    ...mixedTypes(interpretation.operations, options.ignoredFields),
    ...(interpretation.object?.isOnePerKey === false ? [] : nullKey(interpretation.operations)),
  ];
  const warnings = doubts.slice(0, maxErrors).map(
    ({ line, problem, hint, accept }): Diagnostic => ({
      rule: "history-unchecked",
      span: spanAt(line),
      message: problem,
      hint,
      accept,
    }),
  );
  input = { ...input, warnings, notes: [...notes, ...ignoredFieldsNote("results", [...unchecked])] };
  // Without real time, a write after the error could explain a read before it.
  if (input.diagnostics.length > 0 && isWeakIsolation(options.isolation)) return input;
  if (input.diagnostics.length > 0)
    return choices.clock || (timeConflict && !options.order) ? input : { ...input, about: interpretation };

  const primary = { path, file, interpretation, choices, mayHaveKeys: detected === "possible", spanAt };
  const others = findAlternatives(primary, options);
  if (!Array.isArray(others)) return refused(others);
  const usesTimes = choices.clock === "time" && !isWeakIsolation(options.isolation);
  const ties = usesTimes ? countTies(interpretation.operations, interpretation.object?.isOnePerKey ?? true) : 0;
  return { ...input, about: interpretation, alternatives: others, ties };
}

/**
 * Reads a violated history again, without the guessed results of the operations that need no result. The `output` of an
 * `add` may be the sum, or a number of rows. A Boolean is not ambiguous. Undefined if there are none.
 */
export function withoutOptionalResults(
  path: string,
  source: ByteSource,
  options: HistoryOptions,
  input: HistoryInput,
): HistoryInput | undefined {
  const { about, diagnostics, history } = input;
  if (!about) return undefined;
  const sameObject: HistoryOptions = { ...options, specify: () => ({ value: about.specification, diagnostics: [] }) };
  const guessed = history.operations.filter((one) => guessedFieldOf(one, options) && typeof one.result !== "boolean");
  const names: string[] = [];
  let plain: HistoryInput | undefined;
  for (const operations of groupBy(guessed, ({ call }) => call.name).values()) {
    const other = prepareHistory(path, source, sameObject, withoutGuessedResults(plain ?? input, operations, options));
    if (!other.about || other.diagnostics.length > diagnostics.length) continue;
    const { resultField, call } = operations[0]!;
    // `--ignore-field output` would also drop the results of the reads.
    const isNeeded = other.history.operations.some((one) => one.resultField === resultField);
    names.push(call.name);
    const warnings = other.warnings?.map((one) =>
      isNeeded && one.accept === `--ignore-field ${shellQuote(resultField!)}`
        ? { ...one, accept: `--ignore-result ${shellQuote(names.join())}` }
        : one,
    );
    plain = {
      ...other,
      warnings,
      notes: [...other.notes, `the history has a violation if \`${resultField}\` is the result`],
    };
  }
  return plain;
}

const maxListedFields = 10;

function ignoredFieldsNote(of: string, fields: readonly string[]): readonly string[] {
  const more = fields.length > maxListedFields ? ` and ${fields.length - maxListedFields} more` : "";
  return fields.length === 0 ? [] : [`ignored fields of ${of}: ${fields.slice(0, maxListedFields).join(", ")}${more}`];
}
