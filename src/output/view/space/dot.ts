/** Exports the visited states and their steps in the Graphviz DOT language. */
import type { State } from "../../../checker/interpreter/index.ts";
import { plural, printable, wrap } from "../../report/index.ts";
import { stateData, stepText, valueLine } from "../run/index.ts";
import type { Flaw } from "./data.ts";
import type { ExploredGraph } from "./explored-graph.ts";

const lineWidth = 60;
/**
 * Cheaper layouts that keep Graphviz's running time to seconds. Above these numbers of transitions, ranks or curved
 * edges are dropped.
 */
const shortcuts = [
  { beyond: 3000, setting: "graph [layout=sfdp, overlap=false, outputorder=edgesfirst]" },
  { beyond: 500, setting: "graph [splines=line, nslimit=0.2, mclimit=0.2, ranksep=2]" },
];
const red = 'color="#b3202c", fontcolor="#b3202c"';

/** Builds a left-aligned label. Graphviz interprets escapes and entities in labels, so they are escaped. */
const quoted = (lines: readonly string[]): string =>
  `"${lines.map((line) => `${printable(line).replace(/["\\]/g, "\\$&").replaceAll("&", "&amp;")}\\l`).join("")}"`;

function attributes(lines: readonly string[], flaws: readonly Flaw[], other: string | false): string {
  const label = [...lines, ...flaws.map(({ text }) => `✗ ${text}`)].flatMap((line) => wrap(line, lineWidth));
  return `[${[`label=${quoted(label)}`, flaws.length > 0 && red, other].filter(Boolean).join(", ")}]`;
}

export function dotOf(graph: ExploredGraph): string {
  const { states, transitions, depth, end } = graph.extent;
  const statistics = `${plural(states, "state")} · ${plural(transitions, "transition")} · depth ${depth}`;
  const caption = [graph.title, end === "complete" ? statistics : `incomplete: ${statistics}`];
  const shortcut = shortcuts.find(({ beyond }) => transitions > beyond);
  const lines = [
    `graph [label=${quoted(caption)}, labelloc=t, labeljust=l, fontname="sans-serif"]`,
    ...(shortcut ? [shortcut.setting] : []),
    'node [shape=box, style="rounded,filled", fillcolor=white, fontname="monospace", fontsize=10]',
    'edge [color="#7e848d", fontname="monospace", fontsize=9]',
    ...graph.flaws.flatMap((_, number) => statementsOf(graph, number)),
  ];
  return `digraph {\n${lines.map((line) => `  ${line};\n`).join("")}}\n`;
}

/** Returns the node of a state, and one edge for each successor. */
function statementsOf(graph: ExploredGraph, number: number): readonly string[] {
  const { stepper } = graph;
  const { machine } = stepper;
  const state = graph.state(number);
  const isInitial = graph.parents[number] === -1;
  const isFlawed = graph.flaws[number] !== undefined;
  const { steps, failures, cut } = machine.expand(state);
  const flaws = isFlawed ? [...(isInitial ? stepper.flawsOfStep(state) : []), ...stepper.flawsOfState(state)] : [];
  for (const { label, failure } of failures)
    flaws.push({ text: `${stepText(label, machine)} fails: ${failure.message}` });
  const edges = new Map<number, { readonly names: Set<string>; readonly flaws: readonly Flaw[] }>();
  let undrawn = cut;
  for (const { label, target } of steps) {
    const name = stepText(label, machine);
    const stepViolations = isFlawed ? stepper.flawsOfStep(target, state) : [];
    const to = graph.numberOf(target);
    if (to !== undefined && to < graph.flaws.length) {
      edges.set(to, { names: (edges.get(to)?.names ?? new Set<string>()).add(name), flaws: stepViolations });
      continue;
    }
    undrawn += 1;
    for (const { text } of [...stepViolations, ...stepper.flawsOfState(target)])
      flaws.push({ text: `after ${name}: ${text}` });
  }
  const text = [...valuesOf(graph, state), ...(undrawn > 0 ? [`(${plural(undrawn, "step")} cut)`] : [])];
  // Only edges to the next level constrain the ranks, so that each row is one level regardless of cycles.
  const nextLevel = graph.levels.find((first) => first > number) ?? Number.POSITIVE_INFINITY;
  return [
    `${number} ${attributes(text, flaws, isInitial && "peripheries=2")}`,
    ...[...edges].map(
      ([to, edge]) =>
        `${number} -> ${to} ${attributes([...edge.names], edge.flaws, to < nextLevel && "constraint=false")}`,
    ),
  ];
}

function valuesOf({ stepper }: ExploredGraph, state: State): readonly string[] {
  const { groups, inFlight } = stateData(state, stepper.machine);
  const lines = groups.flatMap(({ owner, values }) => {
    const texts = values.map(valueLine);
    return owner ? `${owner}: ${texts.join(", ")}` : texts;
  });
  return [...lines, ...inFlight];
}
