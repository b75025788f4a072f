/** Finds the fields of the code that were still taking new values when a limit stopped the search. It affects no verdict. */
import { cached, distinct, isPlainObject } from "../../base/support/index.ts";
import { type FieldValue, fieldValuesOf, type Members, withoutAdapterFields } from "../protocol/runtime/index.ts";
import type { CodeNode } from "./code/node.ts";
import type { NodeState } from "./code/node-state.ts";

export interface GrowingField {
  readonly process: string;
  readonly field: string;
  /** The first and the last of its values, in the order in which the search found them. */
  readonly first: FieldValue[1];
  readonly last: FieldValue[1];
}

/** Fewer values are no sign of growth. Strings need more, because they are often the names of phases. */
const minValues = { number: 5, string: 10 };
const maxFields = 3;
/** After this many states of a node, the sample of them gets ever sparser. */
const denseStates = 300;

export const growingFieldsOf = (nodes: readonly CodeNode[]): readonly GrowingField[] =>
  distinct(nodes.flatMap(growingFieldsIn), ({ process, field }) => `${process} ${field}`).slice(0, maxFields);

function growingFieldsIn(node: CodeNode): readonly GrowingField[] {
  const { states } = node;
  /** For each field and value, the number of states that it took to find it. */
  const found = new Map<string, Map<FieldValue[1], number>>();
  for (let count = 1; count <= states.length; count += Math.ceil(count / denseStates))
    for (const [field, value] of valuesIn(node, states[count - 1]!)) {
      const counts = cached(found, field, () => new Map());
      if (!counts.has(value)) counts.set(value, count);
    }
  return [...found]
    .sort(([, one], [, other]) => other.size - one.size)
    .flatMap(([field, byValue]) => {
      const [values, counts] = [[...byValue.keys()], [...new Set(byValue.values())]];
      const [first, last] = [values[0]!, values.at(-1)!];
      if (counts.length < minValues[typeof last === "string" ? "string" : "number"]) return [];
      // The states may multiply from one value to the next, so the wait for a new value is measured as a factor.
      const hasSettled = states.length / counts.at(-1)! > Math.max(1.25, counts.at(-1)! / counts.at(-3)!);
      return hasSettled ? [] : { process: node.parts[0]!.kind.name, field, first, last };
    });
}

function valuesIn({ stateGraph }: CodeNode, { memory, disk, timers }: NodeState): readonly FieldValue[] {
  const vertex = stateGraph?.vertexOf(memory);
  const visible = !stateGraph ? memory : vertex?.fields ? undefined : withoutAdapterFields(vertex?.shows);
  const roots: Members = [
    [typeof visible === "object" && !Array.isArray(visible) ? undefined : "state", visible],
    ["disk", disk],
    ["timers", timers],
  ];
  return [...(vertex?.fields ?? []), ...fieldValuesOf(roots, membersOf)];
}

/** An instance of a class is compared by the result of its `toJSON`. */
function membersOf(object: object): Members {
  if (isPlainObject(object)) return Object.entries(object);
  return "toJSON" in object && typeof object.toJSON === "function" ? [[undefined, object.toJSON()]] : [];
}
