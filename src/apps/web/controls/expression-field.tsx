/** An input field for a model expression. It suggests names and shows errors below itself. */
import type { Signal } from "@preact/signals";
import { useId } from "preact/hooks";
import type { MistakeData } from "../../../output/view/run/index.ts";

interface Props {
  readonly label: string;
  readonly placeholder: string;
  readonly defaultValue?: string;
  readonly names: readonly string[];
  readonly mistake: Signal<MistakeData | undefined>;
}

export function ExpressionField({ label, names, mistake, ...rest }: Props) {
  const list = useId();
  const forget = () => (mistake.value = undefined);
  return (
    <>
      <input
        class="expression"
        list={list}
        aria-label={label}
        aria-invalid={Boolean(mistake.value)}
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
      {mistake.value && (
        <div role="alert">
          <p class="bad">{mistake.value.message}</p>
          <p class="soft">{mistake.value.hint}</p>
        </div>
      )}
    </>
  );
}
