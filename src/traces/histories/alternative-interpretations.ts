/**
 * Finds alternative interpretations of an ambiguous history file. The primary interpretation's verdict stands only if
 * the alternatives agree with it.
 */
import type { Diagnostic, Span } from "../../base/source/index.ts";
import type { HistoryFile } from "./history-file.ts";
import { type Choices, type HistoryOptions, type InterpretedHistory, interpret } from "./interpret.ts";
import { isolationLevels, isWeakIsolation } from "./isolation-levels.ts";
import { type Clock, inTimeOrder, reversesSession } from "./time-order.ts";

export interface AlternativeInterpretation extends InterpretedHistory {
  /** Returns the error to report if this interpretation's verdict differs from the primary one. */
  disagreement(isLinearizable: boolean): Diagnostic;
}

interface PrimaryInterpretation {
  readonly path: string;
  readonly file: HistoryFile;
  readonly interpretation: InterpretedHistory;
  readonly choices: Choices;
  /** Whether the history's values could also be read as `[key value]` pairs. */
  readonly mayHaveKeys: boolean;
  readonly spanAt: (line: number) => Span;
}

/**
 * Returns the alternatives, or a diagnostic if the timestamps contradict the line order without defining a valid order
 * themselves.
 */
export function findAlternatives(
  { path, file, interpretation, choices, mayHaveKeys, spanAt }: PrimaryInterpretation,
  options: HistoryOptions,
): AlternativeInterpretation[] | Diagnostic {
  const {
    timeConflict,
    history: { operations },
  } = file;
  const ambiguities: Ambiguity[] = [];
  if (mayHaveKeys) ambiguities.push(pairsAmbiguity);
  else if (options.keyed === undefined && !choices.keys && hasLockNames(interpretation))
    ambiguities.push(lockNamesAmbiguity);
  const { order } = isolationLevels[options.isolation ?? "strict-serializable"];
  const dependsOn = (clock: Clock) =>
    order === "realtime" || (order === "process" && reversesSession(operations, clock));
  if (timeConflict && !options.order && !choices.clock && dependsOn(timeConflict.clock)) {
    const { clock, line, earlierLine } = timeConflict;
    const [noun, plural] = clock === "time" ? ["timestamp", "timestamps"] : ["`index`", "indexes"];
    const cause = `this line has an earlier ${noun} than line ${earlierLine}`;
    const ordered = inTimeOrder(operations, clock, options.checkpoint);
    if ("problem" in ordered) {
      const message = `${cause}, and the ${plural} cannot order the history`;
      const related = [{ span: spanAt(ordered.operation.firstLine), message: ordered.problem }];
      return {
        rule: "history-event",
        span: spanAt(line),
        message,
        related,
        hint: "`--order lines` ignores them",
      };
    }
    const hint = "choose the real order with `--order time` or `--order lines`";
    const readings = ["in the order of its lines", `in the order of its ${plural}`] as const;
    ambiguities.push({ choices: { clock }, line, cause, readings, hint });
  }
  const combined =
    ambiguities.length > 1
      ? [{ ...ambiguities[1]!, choices: { ...ambiguities[0]!.choices, ...ambiguities[1]!.choices } }]
      : [];
  return [...ambiguities, ...combined].flatMap(
    ({ line, cause, readings, hint, ...ambiguity }): AlternativeInterpretation[] => {
      const other = interpret(path, operations, { ...choices, ...ambiguity.choices }, options);
      if (!("specification" in other)) return [];
      const disagreement = (isLinearizable: boolean): Diagnostic => {
        const [holds, fails] = isLinearizable ? readings.toReversed() : readings;
        const verdict = isWeakIsolation(options.isolation) ? `satisfies \`${options.isolation}\`` : "is linearizable";
        const message = `${cause}: the history ${verdict} ${holds}, but not ${fails}`;
        return { rule: "history-event", span: spanAt(line ?? operations[0]!.firstLine), message, hint };
      };
      return [{ ...other, disagreement }];
    },
  );
}

/** An ambiguity that allows the history to be read with different choices. */
interface Ambiguity {
  readonly choices: Choices;
  readonly line?: number;
  readonly cause: string;
  /** Phrases that describe the primary interpretation and the alternative. */
  readonly readings: readonly [string, string];
  readonly hint: string;
}

const pairsAmbiguity: Ambiguity = {
  choices: { keys: "pairs" },
  cause: "every value is a pair",
  readings: ["with pairs as values", "with independent keys"],
  hint: "`--keyed` reads values as [key value] pairs, and `--no-keyed` as plain values",
};

const lockNamesAmbiguity: Ambiguity = {
  choices: { keys: "values" },
  cause: "the lock operations have a value",
  readings: ["if the value names the holder", "if the value names the lock"],
  hint: "`--key-field value` treats it as the lock, `--no-keyed` as the holder, and `--ignore-field value` ignores it",
};

const hasLockNames = ({ operations, object }: InterpretedHistory): boolean =>
  object !== undefined && operations.some(object.takesValueAsClient);
