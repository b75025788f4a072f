/** Buttons shared by the playground and the standalone HTML report. */
import { type Signal, useSignal } from "@preact/signals";
import { useMedia } from "./screen.ts";
import { chooseTheme, chosenTheme } from "./theme.ts";

interface Choice<Value extends string> {
  readonly chosen: Signal<Value>;
  /** The button label for each value. */
  readonly among: Readonly<Partial<Record<Value, string>>>;
}

/** A group of toggle buttons, one per value, of which one is pressed. */
export function Switch<Value extends string>({ chosen, among }: Choice<Value>) {
  return (Object.keys(among) as Value[]).map((value) => (
    <button key={value} type="button" aria-pressed={chosen.value === value} onClick={() => (chosen.value = value)}>
      {among[value]}
    </button>
  ));
}

export type Pane = "model" | "result";

/** On a phone, selects the visible pane (the value of `<main data-shown>`). */
export const PaneSwitch = ({ shown, source = "Model" }: { readonly shown: Signal<Pane>; readonly source?: string }) => (
  <nav class="parts" aria-label={`${source} or result`}>
    <Switch chosen={shown} among={{ model: source, result: "Result" }} />
  </nav>
);

export function ThemeButton() {
  const preferred = useMedia("(prefers-color-scheme: dark)") ? "dark" : "light";
  const isDark = (chosenTheme.value ?? preferred) === "dark";
  const other = isDark ? "Light" : "Dark";
  const change = () => chooseTheme(isDark ? "light" : "dark");
  return (
    <button type="button" aria-label={`${other} theme`} onClick={change}>
      {other}
    </button>
  );
}

interface Copied {
  readonly label: string;
  /** Replaces the label after copying (default: `Copied`). */
  readonly done?: string;
  readonly text: () => string | Promise<string>;
  readonly class?: string;
}

/** Copies text to the clipboard. The button shows the outcome, at its original width, until it loses the focus. */
export function CopyButton({ label, done = "Copied", text, ...rest }: Copied) {
  const outcome = useSignal("");
  async function copy(button: HTMLElement) {
    button.style.minWidth = `${button.getBoundingClientRect().width}px`;
    try {
      await navigator.clipboard.writeText(await text());
      outcome.value = done;
    } catch (error) {
      outcome.value = error instanceof RangeError ? error.message : "Clipboard access denied";
    }
  }
  return (
    <button
      type="button"
      aria-live="polite"
      onClick={(event) => copy(event.currentTarget)}
      onBlur={() => (outcome.value = "")}
      {...rest}
    >
      {outcome.value || label}
    </button>
  );
}
