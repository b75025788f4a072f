/**
 * Decides whether a log is a run of the system in `system.ts`, by trying every interleaving, every content of a gap and
 * every moment of a fault. It follows `docs/reference/formats.md`, and uses none of the code of `conform`.
 */
import { isDeepStrictEqual } from "node:util";
import type { EventLine, HeaderLine, TraceLine } from "../../../../../src/base/log/index.ts";
import {
  afterFault,
  initialWorld,
  type Transition,
  transitionsOf,
  type Variant,
  variablesOf,
  viewOf,
  type World,
} from "./system.ts";

export const maxGapEvents = 2;

interface Position {
  readonly world: World;
  /** The indexes of the lines that have not happened yet. */
  readonly left: readonly number[];
  /** For each node, the greatest sequence number that it has used, and the steps that it has taken in its current gap. */
  readonly numbers: Readonly<Record<string, number>>;
  readonly hidden: Readonly<Record<string, number>>;
  /** The kinds of fault that may still happen once without a line. */
  readonly unlogged: readonly string[];
}

export const nodeOf = (line: TraceLine): string | undefined =>
  "node" in line ? line.node : "gap" in line ? line.gap : undefined;

/** The last sequence number before a line of a node. */
const numberBefore = (line: TraceLine): number =>
  "gap" in line ? line.from - 1 : (line as EventLine).i - Number("action" in line);

/** `lines` has neither the header nor `end`, and the lines of each node are in order. */
export function isRun(variant: Variant, { order, logged }: HeaderLine, lines: readonly TraceLine[]): boolean {
  const mustPrecede = (one: number, other: number): boolean => {
    const [first, second] = [lines[one]!, lines[other]!];
    if (nodeOf(first) === undefined) return false;
    if (one < other && (order.includes("lines") || nodeOf(first) === nodeOf(second))) return true;
    return order.includes("ts") && "ts" in first && "ts" in second && first.ts![1] < second.ts![0];
  };

  function agrees({ node, action, args, set = {}, msg, vc }: EventLine, step: Transition, before: World): boolean {
    const { received, sent, world } = step;
    const [old, now] = [variablesOf(before, node), variablesOf(world, node)];
    // Sending a message again has no effect on a `set` network.
    const fresh = (views: readonly object[]) =>
      views.filter(
        (view) => variant.network !== "set" || !before.notes.some((note) => isDeepStrictEqual(viewOf(note), view)),
      );
    return (
      (action ?? step.action) === step.action &&
      (!args || isDeepStrictEqual(args, step.args)) &&
      [...(logged.variables as string[]), ...Object.keys(set)].every(
        (name) => now[name] === (set[name] ?? old[name]),
      ) &&
      (!logged.msg || isDeepStrictEqual(msg?.received, received && viewOf(received))) &&
      (!logged.msg || isDeepStrictEqual(fresh(msg?.sent ?? []), fresh(sent.map(viewOf)))) &&
      (!vc || !received || received.i <= (vc[received.from] ?? 0))
    );
  }

  function* afterLine(from: Position, at: number): Generator<Position> {
    const { world, left, numbers, hidden } = from;
    const line = lines[at]!;
    const done = { ...from, left: left.filter((other) => other !== at) };
    if ("fault" in line && (line.fault === "loss" || line.fault === "duplication"))
      for (const [place, note] of world.notes.entries())
        if (isDeepStrictEqual(viewOf(note), line.msg)) yield { ...done, world: afterFault(world, line.fault, place) };
    const node = nodeOf(line);
    if (node === undefined || left.some((other) => mustPrecede(other, at))) return;
    const using = (i: number) => ({ ...numbers, [node]: Math.max(i, numbers[node]!) });
    const steps = (i: number) =>
      transitionsOf(variant, world, node, i).filter(({ action }) => action !== "crash" && action !== "restart");
    if ("action" in line) {
      if (variant.nodes.some((other) => other !== node && numbers[other]! < (line.vc?.[other] ?? 0))) return;
      for (const step of steps(line.i))
        if (agrees(line, step, world)) yield { ...done, world: step.world, numbers: using(line.i) };
    } else if ("gap" in line) {
      const next = lines.slice(at + 1).find((other) => nodeOf(other) === node);
      const i = line.from + hidden[node]!;
      if (line.to === undefined || i > line.to)
        yield { ...done, numbers: using(next ? numberBefore(next) : line.from), hidden: { ...hidden, [node]: 0 } };
      if (i > (line.to ?? line.from + maxGapEvents - 1)) return;
      for (const step of steps(next ? Math.min(i, numberBefore(next) + Number(!("fault" in next))) : i))
        yield { ...from, world: step.world, numbers: using(i), hidden: { ...hidden, [node]: hidden[node]! + 1 } };
    } else if ("i" in line) {
      if (line.fault === "pause" || line.fault === "resume") yield done;
      for (const step of transitionsOf(variant, world, node, line.i))
        if (step.action === line.fault) yield { ...done, world: step.world };
    }
  }

  function* successorsOf(from: Position): Generator<Position> {
    const { world, left, unlogged } = from;
    for (const at of left) yield* afterLine(from, at);
    for (const fault of ["loss", "duplication"] as const)
      for (const place of unlogged.includes(fault) ? world.notes.keys() : [])
        yield { ...from, world: afterFault(world, fault, place), unlogged: unlogged.filter((one) => one !== fault) };
    if (logged.faults !== false) return;
    for (const node of variant.nodes)
      for (const { action, world: next } of transitionsOf(variant, world, node, from.numbers[node]!))
        if (action === "restart" || unlogged.includes(action))
          yield { ...from, world: next, unlogged: unlogged.filter((one) => one !== action) };
  }

  const seen = new Set<string>();
  function canFinish(from: Position): boolean {
    if (from.left.length === 0) return true;
    const notes = from.world.notes.toSorted(
      (one, other) => variant.nodes.indexOf(one.from) - variant.nodes.indexOf(other.from),
    );
    const key = JSON.stringify({ ...from, world: { ...from.world, notes } });
    if (seen.has(key)) return false;
    seen.add(key);
    for (const next of successorsOf(from)) if (canFinish(next)) return true;
    return false;
  }

  const zeros = Object.fromEntries(variant.nodes.map((node) => [node, 0]));
  const unlogged = [
    ...(logged.faults === false ? ["crash"] : []),
    ...(logged.faults === true || variant.network === "set" ? [] : ["loss", "duplication"]),
  ];
  return canFinish({ world: initialWorld(variant), left: [...lines.keys()], numbers: zeros, hidden: zeros, unlogged });
}
