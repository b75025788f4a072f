/**
 * Builds the sequential object for the search from the objects in a `.spec` file and the logged operations. The object
 * is split by key where possible and reduced to primitives if all operations allow it; otherwise the interpreter runs
 * it.
 */

import type { Phase } from "../../../base/source/index.ts";
import { assert } from "../../../base/support/index.ts";
import { type DeclaredObject, lowerObject, type Type, type TypedObject } from "../../../language/ir/index.ts";
import { type Datum, isInteger, isList } from "../datum.ts";
import type { InvalidOperation, Operation, Problem } from "../operation.ts";
import type { Conventions, SequentialObject, Specification } from "../sequential-object.ts";
import { interpretedObject } from "./interpreted-object.ts";
import { likelyObject } from "./likely-object.ts";
import { argumentsOf, hasRole } from "./logged-arguments.ts";
import { type CallContext, type LoggedCall, loggedCall, operationNamed } from "./logged-call.ts";
import { namesReportingMisses, namesReportingSuccess, repeatsArgument, reportedValue } from "./logged-result.ts";
import { LoggedValues } from "./logged-values.ts";
import { objectOfOneKey } from "./per-key.ts";
import { primitiveObject } from "./primitive-object.ts";
import { setObject } from "./set-object.ts";
import { reportUnknownFields } from "./unknown-fields.ts";
import { partsIn, WrittenValues } from "./written-values.ts";

interface Lowered {
  readonly declared: DeclaredObject;
  readonly object: TypedObject;
  /** The types that its theory does not define. */
  readonly open: ReadonlySet<Type>;
}

/** If the file has several objects, a log is checked against the first that supports the most of its operations. */
export function specificationOf(name: string, objects: readonly DeclaredObject[]): Phase<Specification> {
  const phases = objects.map((declared) => lowered(declared));
  const diagnostics = phases.flatMap((phase) => phase.diagnostics);
  if (diagnostics.length > 0) return { diagnostics };
  const candidates = objects.map(({ unit, node }, at) => {
    const single = objectOfOneKey(node);
    const operations = node.operations.map((one) => one.name.text);
    return { operations, whole: phases[at]!.value!, single: single && lowered({ unit, node: single }).value };
  });
  const value: Specification = {
    name,
    operations: candidates.flatMap(({ operations }) => operations),
    first: candidates[0]!.whole,
    objectFor(operations, initial, conventions = {}) {
      const { whole, single } = likelyObject(candidates, operations)!;
      if (single && operations.every(({ call }) => call.key !== undefined))
        return objectFor(single, operations, initial, false, conventions);
      const takesKey = whole.object.operations.some(({ parameters }) => parameters.some((one) => hasRole("Key", one)));
      return objectFor(whole, operations, initial, takesKey || single !== undefined, conventions);
    },
  };
  return { value, diagnostics };
}

/** Lowers an object to the IR. Until a log has been read, open types have two members, as in any theory. */
function lowered(declared: DeclaredObject, members?: LoggedValues["members"]): Phase<Lowered> {
  const types = new Map<string, Type>();
  const filled: (readonly [string[], string])[] = [];
  for (const node of declared.unit.declarations) {
    if (node.kind !== "type" || node.definition) continue;
    const name = node.name.text;
    // Use placeholder names that are not valid identifiers, so that a logged value cannot shadow a field or parameter.
    const own = Array.from({ length: members?.get(name)?.size ?? 2 }, (_, at) => `${name} ${at}`);
    types.set(name, { kind: "symmetric", name, members: own, ordered: false, firstIndex: 1 });
    filled.push([own, name]);
  }
  const { value: object, diagnostics } = lowerObject(declared, types);
  for (const [own, name] of filled) Object.assign(own, [...(members?.get(name) ?? [])]);
  return { value: object && { declared, object, open: new Set(types.values()) }, diagnostics };
}

function objectFor(
  { declared, object, open }: Lowered,
  operations: readonly Operation[],
  initial: Datum | undefined,
  takesKey: boolean,
  conventions: Conventions,
): SequentialObject | string {
  const written = new WrittenValues(() => writtenIn(operations, initial, context));
  const addsReturnSums = operations.some((one) => {
    if (operationNamed(one.call.name, object)?.name !== "add") return false;
    const sum = reportedValue(one, conventions);
    return isInteger(sum) && !repeatsArgument(one, sum);
  });
  const reportingSuccess = namesReportingSuccess(operations);
  const uncheckedFields = new Set<string>();
  const unclearResults = new Map<string, InvalidOperation>();
  const context: CallContext = {
    ...conventions,
    object,
    open,
    takesKey,
    written,
    addsReturnSums,
    reportingSuccess,
    reportingMisses: namesReportingMisses(operations, conventions),
    uncheckedFields,
    unclearResults,
  };
  const hasKeys = !takesKey && operations.some(({ call }) => (call.key ?? null) !== null);
  const calls = new Map<Operation, LoggedCall>();
  const problems = new Map<Operation, Problem>();
  const ambiguities = new Map<Operation, Problem>();
  const withValueAsClient = new Set<Operation>();
  // Deduplicate equal calls so that each is processed once.
  const alike = new Map<string, LoggedCall>();
  for (const operation of operations) {
    conventions.checkpoint?.();
    const reading = loggedCall(operation, context);
    if ("problem" in reading) {
      problems.set(operation, reading);
      continue;
    }
    const { call, identity } = reading;
    calls.set(operation, alike.get(identity) ?? alike.set(identity, call).get(identity)!);
    const lacksKey = hasKeys && operation.call.key === undefined && operation.outcome !== "fail";
    const ambiguity = lacksKey ? missingKey : reading.ambiguity;
    if (ambiguity) ambiguities.set(operation, ambiguity);
    if (reading.takesValueAsClient) withValueAsClient.add(operation);
  }
  const values = new LoggedValues(open, hasTexts(object, [...alike.values()], initial));
  const interpreted = () => {
    reportUnknownFields(calls, values.hasStrings, context);
    // Build it twice: first to collect the logged values, then with types that contain them.
    interpretedObject(object, calls, values, initial);
    const sized = lowered(declared, values.members).value;
    assert(sized, "an object lowers for any number of values");
    return interpretedObject(sized.object, calls, new LoggedValues(sized.open, values.hasStrings), initial);
  };
  const behaviour =
    primitiveObject(object, calls, values, initial) ?? setObject(object, calls, values, initial) ?? interpreted();
  if (typeof behaviour === "string") return `invalid initial value for ${object.name}: ${behaviour}`;
  return {
    ...behaviour,
    isOnePerKey: !takesKey,
    uncheckedFields: [...uncheckedFields],
    unclearResults: [...unclearResults.values()],
    meaning(operation) {
      conventions.checkpoint?.();
      return problems.get(operation) ?? behaviour.meaning(operation);
    },
    ambiguity: (operation) => ambiguities.get(operation),
    takesValueAsClient: (operation) => withValueAsClient.has(operation),
  };
}

const missingKey: Problem = {
  problem: "this operation has no key, though others have one",
  hint: "`--ignore-field key` treats all operations as acting on one object",
};

/** The values that a result of an open type could come from. */
function* writtenIn(
  operations: readonly Operation[],
  initial: Datum | undefined,
  context: CallContext,
): Generator<Datum> {
  if (initial !== undefined) yield* partsIn(initial);
  for (const { call } of operations) {
    const operation = operationNamed(call.name, context.object);
    if (!operation) continue;
    const { values } = argumentsOf(call, operation, context.takesKey, context.ignoredFields ?? []);
    for (const [at, { type }] of operation.parameters.entries()) {
      const value = values[at] ?? null;
      if (context.open.has(type.kind === "option" ? type.item : type)) yield value;
      else yield* partsIn(value);
    }
  }
}

/** Whether the log writes sequences as strings, and never as lists. */
function hasTexts({ fields }: TypedObject, calls: readonly LoggedCall[], initial: Datum | undefined): boolean {
  const isSequence = (type?: Type): boolean => (type?.kind === "option" ? type.item : type)?.kind === "seq";
  const sequences = calls.flatMap(({ operation: { parameters, result }, given, answer }) => [
    ...given.filter((_, at) => isSequence(parameters[at]?.type)),
    ...(isSequence(result?.type) ? [answer] : []),
  ]);
  if (isSequence(fields[0]?.type)) sequences.push(initial);
  return sequences.some((one) => typeof one === "string") && !sequences.some(isList);
}
