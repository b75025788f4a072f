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

type Row = ReadonlyMap<string, Value>;

/** Domain sizes: above the first, guessing pays off; above the second, enumeration is infeasible. */
export const [manyValues, tooManyValues] = [16, 2 ** 20];

const parametersLargerThan = ({ parameters }: Action, maxSize: number) =>
  parameters.filter(({ domain }) => domain.kind === "domain" && cardinality(domain.of) > maxSize);

export const isWorthGuessing = (action: Action): boolean => parametersLargerThan(action, manyValues).length > 0;

/**
 * Whether every unconditional send of the action appears among the logged messages. If not, the action is still
 * possible: it may have sent to no recipient, or to a network that already held the message.
 */
export const isLikely = ({ body }: Action, sent: readonly ObservedMessage[]): boolean =>
  body.every((one) => one.kind !== "send" || sent.some(({ message }) => message.id === one.message.id));

export function guessesOf(
  action: Action,
  known: Row,
  messages: readonly ObservedMessage[],
  maxSize: number,
): readonly Row[] {
  let rows = [known];
  for (const { local } of parametersLargerThan(action, maxSize).filter(({ local }) => !known.has(local.name))) {
    if (maxSize === tooManyValues && !isSentBy(action, local.id)) continue;
    const candidates = messages.flatMap(({ message, fields }) =>
      fields.flatMap((value, at) =>
        value === undefined ? [] : valuesOfType(value, message.fields[at]!.type, local.type),
      ),
    );
    rows = [...ImmutableSet(candidates)].flatMap((value) => rows.map((row) => new Map(row).set(local.name, value)));
  }
  return rows;
}

/** Whether the action always sends this parameter in a message, in which case only logged values can match. */
const isSentBy = ({ body }: Action, id: number): boolean =>
  body.some(
    (one) => one.kind === "send" && one.fields.some((field) => field.kind === "local" && field.local.id === id),
  );

/** Collects the values of type `wanted` from a value and, recursively, from its variant arguments. */
function valuesOfType(value: Value, type: Type, wanted: Type): readonly Value[] {
  if (compatible(type, wanted)) return [value];
  if (type.kind !== "variant") return [];
  const { index, arguments: given } = value as Variant;
  return type.cases[index]!.fields.flatMap((field, at) => valuesOfType(given.get(at)!, field.type, wanted));
}
