/** Computes the marks that a result puts on the lines of a model's source. */
import type { Reader } from "./reader.ts";

export interface LineMark {
  /**
   * `lit`: the line ran in the selected step. `false`: the violated property. `count`: the number of steps of an
   * action, or `never` if it has none.
   */
  readonly kind: "lit" | "false" | "count" | "never";
  /** The text in the gutter. */
  readonly gutterText?: string;
}

const compact = new Intl.NumberFormat("en", { notation: "compact" });

/** Returns the marks by 1-based line number. The first `lit` entry is the one to scroll to. */
export function lineMarks({ result, run, step, view }: Reader, path: string): ReadonlyMap<number, LineMark> {
  const marks = new Map<number, LineMark>();
  if (view.value === "summary") {
    const counts = new Map<number, number>();
    for (const { place, steps } of result.value?.actions ?? [])
      if (place.path === path) counts.set(place.first, (counts.get(place.first) ?? 0) + steps);
    for (const [line, count] of counts)
      marks.set(line, { kind: count > 0 ? "count" : "never", gutterText: compact.format(count) });
    return marks;
  }
  const { steps, place, tone } = run.value ?? {};
  const { label: gutterText = String(step.value), fails } = steps?.[step.value] ?? {};
  const ran = view.value === "steps" ? (steps?.[step.value]?.places ?? []) : [];
  for (const { first, last } of ran.filter((lines) => lines.path === path))
    for (let line = first; line <= last; line++)
      if (!marks.has(line)) marks.set(line, { kind: "lit", gutterText: line === first ? gutterText : undefined });
  if (tone === "bad" && place?.path === path)
    for (let line = place.first; line <= place.last; line++)
      // An action that fails in the last step may have run successfully in earlier ones.
      if (fails || !marks.has(line))
        marks.set(line, { kind: "false", gutterText: line === place.first ? "✗" : undefined });
  return marks;
}
