/** Watched expressions: their input field, and their values at each step of a run. */

import { useSignal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import {
  type DiagnosticData,
  type NamedValue,
  qualifiedValues,
  type StepData,
  type WatchedData,
} from "../../../output/view/run/index.ts";
import { ExpressionField } from "../controls/expression-field.tsx";
import { useAnswer } from "./answer.ts";
import type { Reader } from "./reader.ts";

export interface WatchedColumn {
  readonly expression: string;
  readonly values: readonly string[];
  /** The reason that it has no values, for example after the model changed. */
  readonly error?: DiagnosticData;
}

const recordedIn = ({ state, formula }: StepData): NamedValue[] =>
  [...qualifiedValues(state), ...(formula?.values ?? [])].filter(({ value }) => value !== undefined);

/** Evaluates an expression at every step. Values that every step has recorded are used without querying the model. */
async function valuesOf(expression: string, { run, oracle }: Reader): Promise<WatchedData> {
  const found = (run.value?.steps ?? []).map((step) => recordedIn(step).find(({ name }) => name === expression)?.value);
  if (oracle.value && found.includes(undefined))
    return oracle.value
      .watch(expression)
      .catch(({ message }: Error) => ({ error: { message, hint: "Run the check again to continue." } }));
  if (found.some(Boolean)) return { values: found.map((value) => value ?? "–") };
  return {
    error: {
      message: `this report has no values for \`${expression}\``,
      hint: "a saved report cannot evaluate expressions; choose a name from the list",
    },
  };
}

export function useWatchedColumns(reader: Reader): readonly WatchedColumn[] | undefined {
  const expressions = reader.watched.value;
  const columnOf = async (expression: string) => ({ expression, values: [], ...(await valuesOf(expression, reader)) });
  return useAnswer(
    () => (expressions.length > 0 ? Promise.all(expressions.map(columnOf)) : undefined),
    [expressions, reader.run.value],
  );
}

export function WatchField({ reader }: { readonly reader: Reader }) {
  const error = useSignal<DiagnosticData>();
  const last = reader.run.value?.steps.at(-1);
  const names = useMemo(() => [...new Set(last && recordedIn(last).map(({ name }) => name))], [last]);
  async function add(field: HTMLInputElement) {
    const expression = field.value.trim();
    if (!expression) return;
    const answer = await valuesOf(expression, reader);
    if ("error" in answer) error.value = answer.error;
    else {
      reader.watched.value = [...new Set([...reader.watched.value, expression])];
      field.value = "";
    }
  }
  if (names.length === 0) return null;
  const subject = reader.oracle.value ? "an expression" : "a variable";
  return (
    <form
      class="watch wide-only"
      onSubmit={(event) => {
        event.preventDefault();
        add(event.currentTarget.querySelector("input")!);
      }}
    >
      <ExpressionField label={`Watch ${subject}`} placeholder={`watch ${subject}`} names={names} error={error} />
    </form>
  );
}
