/**
 * Suggests a `terminal when` for a deadlock that is really normal termination. Since that could hide a real deadlock,
 * it is suggested only if no message is in flight, no process is down, and no phase or flag has a value that is
 * transient elsewhere.
 */
import type { Machine, State } from "../../../../checker/interpreter/index.ts";
import type { Variable } from "../../../../language/ir/index.ts";
import type { CandidateFix } from "../search/search.ts";
import { newDeclaration } from "./declaration-edits.ts";
import type { ModelStructure } from "./model-structure.ts";
import { type StateSample, shownValues } from "./sample.ts";
import { isUserAction } from "./suspects.ts";

export function* terminalCondition(
  structure: ModelStructure,
  sample: StateSample,
  machine: Machine,
): Generator<CandidateFix> {
  const { terminal, networks, variables } = machine.model;
  const stuck = sample.filter(({ deadlocked }) => deadlocked).map(({ state }) => state);
  const hasMessagesInFlight = (state: State) =>
    networks.some(({ id, discipline }) => discipline !== "set" && state.envelopes(id).length > 0);
  if (terminal.length > 0 || stuck.length === 0 || stuck.some(hasMessagesInFlight)) return;
  const start = machine.initialStates().states[0]!;
  const conditions: string[] = [];
  let isCyclic = false;
  let isCounted = false;
  for (const variable of variables) {
    const { role, type, name, process } = variable;
    const values = [...new Set(stuck.flatMap((state) => shownValues(variable, state, machine)))];
    const isAtStart = (value: string) => shownValues(variable, start, machine).includes(value);
    if (role === "up" && !values.every(isAtStart)) return;
    if ((role !== "field" && role !== "control") || structure.isGhost(name)) continue;
    const left = transientValues(variable, sample, machine);
    const isPhase = type.kind === "variant" || type.kind === "bool";
    if (isPhase && values.some((value) => left.has(value) && !isAtStart(value))) return;
    isCyclic ||= isPhase && left.size > 1 && values.some(isAtStart);
    if (values.some((value) => left.has(value) || isAtStart(value))) continue;
    isCounted ||= type.kind === "int";
    const owner = process?.single ? process.members[0] : "member";
    const place = process ? `${owner}.${name}` : name;
    const among = values.length === 1 ? `= ${values[0]}` : `in {${values.join(", ")}}`;
    const claim =
      role === "control"
        ? `${owner} at done`
        : isPhase || type.kind === "int"
          ? `${place} ${among}`
          : type.kind === "option" && `${place} != None`;
    if (claim) conditions.push(process && !process.single ? `(forall member in ${process.name}: ${claim})` : claim);
  }
  // A process that returns to its initial phase is meant to continue, so a flag that stops it is probably an unreleased
  // lock. A counter may be either a budget or a semaphore, so edits of the code rank first.
  if (isCyclic && !isCounted) return;
  const text = structure.inFileSpelling(`terminal when ${conditions.join(" and ")}`);
  if (conditions.length > 0)
    yield newDeclaration(structure, text, isCyclic ? 3.5 : 1.5, "the system is meant to stop there");
}

/** Returns the values of `variable` that some step of the protocol changes. */
function transientValues(variable: Variable, sample: StateSample, machine: Machine): ReadonlySet<string> {
  const left = new Set<string>();
  for (const { state, steps } of sample) {
    const before = shownValues(variable, state, machine);
    for (const { target } of steps.filter(({ label }) => isUserAction(label.action)))
      for (const [at, value] of shownValues(variable, target, machine).entries())
        if (value !== before[at]) left.add(before[at]!);
  }
  return left;
}
