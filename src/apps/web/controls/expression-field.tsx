/** An input field for a model expression. It suggests names and shows errors below itself. */
import type { Signal } from "@preact/signals";
import { useId } from "preact/hooks";
import type { DiagnosticData } from "../../../output/view/run/index.ts";

interface Props {
  readonly label: string;
  readonly placeholder: string;
  readonly defaultValue?: string;
  readonly names: readonly string[];
  readonly error: Signal<DiagnosticData | undefined>;
}

export function ExpressionField({ label, names, error, ...rest }: Props) {
  const list = useId();
  const forget = () => (error.value = undefined);
  return (
    <>
      <input
        class="expression"
        list={list}
        aria-label={label}
        aria-invalid={Boolean(error.value)}
        spellcheck={false}
        autocomplete="off"
        onInput={forget}
        onBlur={forget}
        {...rest}
      />
      <datalist id={list}>
        {names.map((name) => (
          <option key={name} value={name} />
        ))}
      </datalist>
      {error.value && (
        <div role="alert">
          <p class="bad">{error.value.message}</p>
          <p class="soft">{error.value.hint}</p>
        </div>
      )}
    </>
  );
}
