/**
 * Guesses an action's parameters when a long run makes their domains too large to enumerate. The values usually appear
 * in a message of the same step. If the guesses yield no explanation, the caller must try the remaining values.
 */
import { ImmutableSet, type Value, type Variant } from "../../../checker/interpreter/index.ts";
import { type Action, cardinality, compatible, type Message, type Type } from "../../../language/ir/index.ts";

interface ObservedMessage {
  readonly message: Message;
  readonly fields: readonly (Value | undefined)[];
}

/**
 * A search's permission to guess for nodes with unlogged variables. For such a node, another value or a longer path may
 * explain the same event and leave those variables in another state, which a later event needs. So a search that has
 * used the permission can accept a log, but must be repeated without it before it reports anything else. The
 * permission also covers which of several equal messages in a FIFO queue a logged duplication applies to.
 */
export interface Guessing {
  isUsed: boolean;
}

type Row = ReadonlyMap<string, Value>;

/** For a domain with more values than this, guessing pays off. */
const manyValues = 16;

/** The same limit for the combinations of several small domains. */
const manyCombinations = 64;

const sizeOf = ({ domain }: Action["parameters"][number]): number =>
  domain.kind === "domain" ? cardinality(domain.of) : 1;

/** The unknown parameters that are too expensive to enumerate, alone or together. */
function largeParameters({ parameters }: Action, known?: Row): Action["parameters"] {
  const unknown = parameters.filter(({ local }) => !known?.has(local.name));
  const small = unknown.filter((parameter) => sizeOf(parameter) <= manyValues);
  const combinations = small.reduce((product, parameter) => product * sizeOf(parameter), 1);
  return unknown.filter((parameter) => sizeOf(parameter) > (combinations > manyCombinations ? 2 : manyValues));
}

export const isWorthGuessing = (action: Action): boolean => largeParameters(action).length > 0;

export function guessesOf(action: Action, known: Row, messages: readonly ObservedMessage[]): readonly Row[] {
  let rows = [known];
  for (const { local } of largeParameters(action, known)) {
    const candidates = messages.flatMap(({ message, fields }) =>
      fields.flatMap((value, at) =>
        value === undefined ? [] : valuesOfType(value, message.fields[at]!.type, local.type),
      ),
    );
    rows = [...ImmutableSet(candidates)].flatMap((value) => rows.map((row) => new Map(row).set(local.name, value)));
  }
  return rows;
}

/** Collects the values of type `wanted` from a value and, recursively, from its variant arguments. */
function valuesOfType(value: Value, type: Type, wanted: Type): readonly Value[] {
  if (compatible(type, wanted)) return [value];
  if (type.kind !== "variant") return [];
  const { index, arguments: given } = value as Variant;
  return type.cases[index]!.fields.flatMap((field, at) => valuesOfType(given.get(at)!, field.type, wanted));
}
