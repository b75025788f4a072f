/** Describes the steps of a run for people: each event, its effects, and what it changed in a store or a node's result. */
import { inspect, types } from "node:util";
import { type Inspector, isModule } from "../interception/index.ts";
import type { TraceChange, TraceStep } from "./outcome.ts";
import { columns, type Row } from "./rows.ts";
import type { Run, RunStep } from "./run.ts";
import { describeValue, encode, isHttpApplication, NodeError } from "./runtime/index.ts";
import { changedEntries } from "./servers/index.ts";
import { StatementTrace } from "./statement-trace.ts";
import type { System } from "./system.ts";

const maxValueLength = 2000;
const maxChangeDepth = 6;
const maxChanges = 20;

function textOf(value: unknown): string {
  if (isHttpApplication(value)) return "[HTTP server]";
  try {
    return describeValue(encode(value), maxValueLength);
  } catch (problem) {
    if (!(problem instanceof NodeError)) throw problem;
    const options = { depth: 1, breakLength: Number.POSITIVE_INFINITY, showProxy: true, customInspect: false };
    return inspect(value, options)
      .replace(/\s*\n\s*/g, " ")
      .slice(0, maxValueLength);
  }
}

/** The parts of a value, by the expression that selects each. Undefined if it is shown as a whole. */
function partsOf(value: unknown, inspector: Inspector | undefined): ReadonlyMap<string, unknown> | undefined {
  if (typeof value !== "object" || value === null || types.isProxy(value) || isHttpApplication(value)) return undefined;
  if (types.isMap(value)) return new Map(Array.from(value, ([key, item]) => [`.get(${textOf(key)})`, item]));
  if (Array.isArray(value)) return new Map(value.map((item, at) => [`[${at}]`, item]));
  if (Object.prototype.toString.call(value) !== "[object Object]" && !isModule(value)) return undefined;
  const isInstance = (Object.getPrototypeOf(value)?.constructor?.name ?? "Object") !== "Object";
  const fields = [...Object.entries(value), ...((isInstance && inspector?.privateFieldsOf(value)) || [])];
  return new Map(
    fields
      .filter(([, item]) => typeof item !== "function" && !types.isProxy(item) && !types.isPromise(item))
      .map(([key, item]) => [/^#?[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`, item]),
  );
}

function changesOf(name: string, before: unknown, after: unknown, inspector: Inspector | undefined): TraceChange[] {
  const changes: TraceChange[] = [];
  const seen = new Set<unknown>();
  const compare = (path: string, old: unknown, now: unknown, depth: number): void => {
    if (old === now || seen.has(now) || depth > maxChangeDepth) return;
    const [oldParts, parts] = [partsOf(old, inspector), partsOf(now, inspector)];
    if (!oldParts || !parts || Object.getPrototypeOf(old) !== Object.getPrototypeOf(now)) {
      const change = { path, before: textOf(old), after: textOf(now) };
      if (change.before !== change.after) changes.push(change);
      return;
    }
    seen.add(now);
    for (const [key, item] of oldParts) if (!parts.has(key)) changes.push({ path: path + key, before: textOf(item) });
    for (const [key, item] of parts)
      if (oldParts.has(key)) compare(path + key, oldParts.get(key), item, depth + 1);
      else changes.push({ path: path + key, after: textOf(item) });
  };
  compare(name, before, after, 0);
  return changes.slice(0, maxChanges);
}

/** A whole store or result on one line. Methods and handles are left out, and `#private` fields are included. */
function summaryOf(value: unknown, inspector: Inspector | undefined): string {
  const parts = types.isMap(value) || Array.isArray(value) ? undefined : partsOf(value, inspector);
  if (!parts) return textOf(value);
  const name: unknown = Object.getPrototypeOf(value)?.constructor?.name ?? "Object";
  const fields = Array.from(parts, ([key, item]) => `${key.replace(/^[.[]|\]$/g, "")}: ${textOf(item)}`);
  return `${name === "Object" ? "" : `${name} `}${fields.length > 0 ? `{ ${fields.join(", ")} }` : "{}"}`;
}

const hasView = (system: System, row: Row, index: number): boolean => {
  const node = system.nodeAt(index);
  return !node || system.valueOf(row, node).state.status === "returned";
};

/** Like `System.viewOf`, for the rows of one run in order. It starts each node once, and not once for each row. */
function viewReader(system: System): (row: Row, index: number) => unknown {
  const readers = new Map(system.nodes.map((node) => [node, node.table.resultReader()]));
  return (row, index) => {
    const node = system.nodeAt(index);
    return node ? readers.get(node)!(system.valueOf(row, node).local) : system.viewOf(row, index);
  };
}

/** Whether a step may have changed what a trace shows of a store or a node. It runs no code. */
function mayChange(system: System, { before, after }: RunStep, index: number): boolean {
  const node = system.nodeAt(index);
  if (!node) return system.viewIdOf(before, index) !== system.viewIdOf(after, index);
  const isSame = system.valueOf(before, node).local === system.valueOf(after, node).local;
  return !isSame && hasView(system, before, index) && hasView(system, after, index);
}

export function* traceOf(
  { steps, checked: { system } }: Pick<Run, "steps" | "checked">,
  inspector: Inspector | undefined,
): Generator<void, TraceStep[]> {
  const trace: TraceStep[] = [];
  const statements = system.hasServers ? new StatementTrace(system, steps) : undefined;
  const [viewBefore, viewAfter] = [viewReader(system), viewReader(system)];
  for (const step of steps) {
    const { actor, before, after, describe } = step;
    const { event, effects } = describe();
    const name = system.names[actor];
    const changesIn = (index: number) =>
      mayChange(system, step, index)
        ? changesOf(system.names[index]!, viewBefore(before, index), viewAfter(after, index), inspector)
        : [];
    const result = effects.some(({ kind }) => kind === "return") ? viewAfter(after, actor) : undefined;
    trace.push({
      ...(name === undefined ? {} : { actor: name }),
      time: system.timeOf(after),
      event,
      effects: effects.map((effect) =>
        effect.kind === "return" && result !== undefined ? { ...effect, value: summaryOf(result, inspector) } : effect,
      ),
      // Keys may expire when time passes.
      changes:
        actor < 0 ? system.servers.flatMap((server, index) => (server ? changesIn(index) : [])) : changesIn(actor),
    });
    statements?.add(step, trace.at(-1)!);
    yield;
  }
  return statements?.steps ?? trace;
}

export const finalStateOf = (
  { row, checked: { system } }: Run,
  inspector: Inspector | undefined,
): Record<string, string> =>
  Object.fromEntries(
    system.names.flatMap((name, index) => {
      const server = system.servers[index];
      if (server)
        return [
          [name, textOf(Object.fromEntries(changedEntries(server, row[columns.actors + index]!, system.timeOf(row))))],
        ];
      const view = hasView(system, row, index) ? system.viewOf(row, index) : undefined;
      return view === undefined ? [] : [[name, summaryOf(view, inspector)]];
    }),
  );
