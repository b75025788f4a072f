/** Describes the steps of a run for people: each event, its effects, and what it changed in a store or a node's result. */
import type { Inspector } from "../../instrumentation/interception/index.ts";
import type { TraceStep } from "../outcome/outcome.ts";
import { changesOf, summaryOf, textOf } from "../outcome/value-changes.ts";
import { changedEntries } from "../servers/index.ts";
import { columns, type Row } from "../system/rows.ts";
import type { System } from "../system/system.ts";
import type { Run, RunStep } from "./run.ts";
import { StatementTrace } from "./statement-trace.ts";

const hasView = (system: System, row: Row, index: number): boolean => {
  const node = system.nodeAt(index);
  return !node || node.valueIn(row).state.status === "returned";
};

/** Like `System.viewOf`, for the rows of one run in order. It starts each node once, and not once for each row. */
function viewReader(system: System): (row: Row, index: number) => unknown {
  const readers = new Map(system.nodes.map((node) => [node, node.table.resultReader()]));
  return (row, index) => {
    const node = system.nodeAt(index);
    return node ? readers.get(node)!(node.valueIn(row).local) : system.viewOf(row, index);
  };
}

/** Whether a step may have changed what a trace shows of a store or a node. It runs no code. */
function mayChange(system: System, { before, after }: RunStep, index: number): boolean {
  const node = system.nodeAt(index);
  if (!node) return system.viewIdOf(before, index) !== system.viewIdOf(after, index);
  const isSame = node.valueIn(before).local === node.valueIn(after).local;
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

/** A report selects among the keys and tables of a server, so their text must be complete. */
const maxServerLength = 100_000;

export const finalStateOf = (
  { row, checked: { system } }: Run,
  inspector: Inspector | undefined,
): Record<string, string> =>
  Object.fromEntries(
    system.names.flatMap((name, index) => {
      const server = system.servers[index];
      const entries = server && changedEntries(server, row[columns.actors + index]!, system.timeOf(row));
      if (entries) return [[name, textOf(Object.fromEntries(entries), maxServerLength)]];
      const view = hasView(system, row, index) ? system.viewOf(row, index) : undefined;
      return view === undefined ? [] : [[name, summaryOf(view, inspector)]];
    }),
  );
