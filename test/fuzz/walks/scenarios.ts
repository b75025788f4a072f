/**
 * Generates `run` scenarios for a reference model, and predicts whether they pass without a warning. Each has a few
 * steps, named with varying precision, and an expectation.
 */
import type { Label } from "../reference/actions.ts";
import { truth } from "../reference/expressions.ts";
import type { Twin } from "../reference/model.ts";
import { envIn, keyOf, type Notes } from "../reference/state.ts";
import { scopeOf } from "../reference/world.ts";

/** All scenario lines that match this step. A line may match other steps too. */
function linesFor({ name, kind, self, envelope, forged, values }: Label): readonly string[] {
  if (envelope) {
    const { message, from, to, fields } = envelope;
    const head = `${kind !== "handler" ? name : forged ? "forge" : "deliver"} ${message}`;
    const contents = Object.entries(fields).flatMap(([field, value]) =>
      typeof value === "number" ? [` { ${field}: ${value} }`] : [],
    );
    return ["", ` from ${from}`, ` to ${to}`, ` from ${from} to ${to}`, ...contents].map((more) => head + more);
  }
  if (kind === "drift" || kind === "partition" || kind === "disconnect") return [];
  if (kind !== "action" && kind !== "step") return [`${name} ${self ?? ""}`];
  const head = self ? `${self}.${name.split(".")[1]}` : name;
  return Object.keys(values).length > 0 ? [head, `${head}(${Object.values(values)})`] : [head];
}

export function scenarios(
  { gen, starts, steps }: Twin,
  notes: Notes,
): readonly { readonly text: string; readonly passes: boolean }[] {
  const { dice } = gen;
  const found: { text: string; passes: boolean }[] = [];
  const [lines, known]: [string[], string[]] = [[], []];
  notes.wasFull = false;
  const end = (line: string, passes: boolean) => {
    const text = `run ${gen.fresh("story")} { ${[...lines, line].join("; ")} }`;
    // A scenario that duplicates a message may also pass with more room in its networks, which the reference lacks.
    if (passes || !notes.wasFull || !/[{;] duplicate /.test(text)) found.push({ text, passes });
  };
  for (let states = starts(); lines.length < 5 && states.length > 0 && states.length < 10; ) {
    const enabled = states.flatMap((state) => steps(state, notes));
    const all = enabled.filter(({ kind }) => kind !== "cut");
    const meant = (line: string) => all.filter(({ label }) => linesFor(label).includes(line));
    const possible = all.flatMap(({ label }) => linesFor(label));
    if (possible.length === 0) break;
    known.push(...possible);
    const [formula, other, next] = [truth(gen, scopeOf(gen, "formula"), 1), dice.one(known), dice.one(possible)];
    end(
      `expect ${formula.text}`,
      states.every((state) => formula.of(envIn(state, notes))),
    );
    end(`expect disabled ${other}`, !enabled.some(({ label }) => linesFor(label).includes(other)));
    end(other, meant(other).length > 0 && meant(other).every(({ kind }) => kind === "to"));
    if (meant(next).some(({ kind }) => kind === "failed")) break;
    lines.push(next);
    states = [
      ...new Map(meant(next).flatMap((step) => (step.kind === "to" ? [[keyOf(step.to), step.to]] : []))).values(),
    ];
  }
  return notes.orderShows ? [] : found;
}
