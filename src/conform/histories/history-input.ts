/**
 * From the bytes of a file to a question that can be answered: the history is read, the object is settled, and every operation
 * must mean something to it. Where one does not, the history ends before it.
 */

import type { Diagnostic, Phase } from "../../source/index.ts";
import type { Datum } from "./datum.ts";
import type { Reading } from "./history-event.ts";
import { type HistoryFile, readHistory, textOf } from "./history-file.ts";
import type { Operation } from "./operation.ts";
import { prefixOf } from "./pairing.ts";
import { isEffect, type SequentialObject, type Specification } from "./sequential-object.ts";
import { lineSpan } from "./text-lines.ts";

interface HistoryOptions extends Reading {
  /** What these operations are about. */
  readonly specify: (operations: readonly Operation[]) => Phase<Specification>;
  readonly initial?: Datum;
}

export interface HistoryInput extends HistoryFile {
  /** Absent where mistakes leave nothing to check. */
  readonly about?: { readonly specification: Specification; readonly object: SequentialObject };
}

const mostMistakes = 20;

export function prepareHistory(path: string, bytes: Uint8Array, options: HistoryOptions): HistoryInput {
  const read = readHistory(path, bytes, options);
  if (read.history.operations.length === 0 && read.diagnostics.length === 0) {
    const message = `\`${path}\` has no operations`;
    const hint = `it was read as ${read.format}; a history is JSON Lines, JSON, EDN, or the text of Jepsen's log`;
    return { ...read, diagnostics: [{ rule: "no-operations", message, hint }] };
  }
  const { value: specification, diagnostics: unspecified } = options.specify(read.history.operations);
  if (!specification) return { ...read, diagnostics: [...read.diagnostics, ...unspecified] };

  const fitted = (file: HistoryFile): HistoryInput => {
    const { history, diagnostics, cutAt } = file;
    if (history.operations.length === 0) return file;
    const object = specification.objectFor(history.operations, options.initial);
    if (typeof object === "string")
      return { ...file, diagnostics: [...diagnostics, { rule: "usage", message: object }] };
    const misfits = history.operations.flatMap((operation) => {
      const meaning = object.meaning(operation);
      return isEffect(meaning) ? [] : [{ operation, problem: meaning.problem }];
    });
    const first = misfits[0]?.operation;
    if (!first) return { ...file, about: { specification, object } };
    const told = misfits.slice(0, mostMistakes).map(({ operation, problem }): Diagnostic => {
      const span = lineSpan(path, operation.firstLine, textOf(bytes, operation.firstLine));
      const hint = `the object is \`${specification.name}\`; \`--object\` chooses another`;
      return { rule: "history-operation", span, message: problem, hint };
    });
    return fitted({
      ...file,
      history: prefixOf(history, first.begin),
      diagnostics: [...diagnostics, ...told],
      cutAt: Math.min(first.firstLine, cutAt ?? first.firstLine),
    });
  };
  return fitted(read);
}
