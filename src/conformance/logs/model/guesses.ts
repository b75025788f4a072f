/**
 * The parameters of an action, where a long run has too many to try them all: most often they stand in a message of the same step.
 * Who finds no explanation with these has to try the others.
 */
import { ImmutableSet, type Value, type Variant } from "../../../checker/interpreter/index.ts";
import { type Action, cardinality, compatible, type Message, type Type } from "../../../language/ir/index.ts";

interface ToldMessage {
  readonly message: Message;
  readonly fields: readonly (Value | undefined)[];
}

type Row = ReadonlyMap<string, Value>;

/** Beyond the first number of values a guess pays; beyond the second there is no other way. */
export const [manyValues, tooManyValues] = [16, 2 ** 20];

const openIn = ({ parameters }: Action, most: number) =>
  parameters.filter(({ domain }) => domain.kind === "domain" && cardinality(domain.of) > most);

export const isWorthGuessing = (action: Action): boolean => openIn(action, manyValues).length > 0;

/** Whether all that it sends in any case is told. If not, it may have sent it to nobody, or to a network that had it already. */
export const isLikely = ({ body }: Action, sent: readonly ToldMessage[]): boolean =>
  body.every((one) => one.kind !== "send" || sent.some(({ message }) => message.id === one.message.id));

export function guessesOf(action: Action, known: Row, messages: readonly ToldMessage[], most: number): readonly Row[] {
  let rows = [known];
  for (const { local } of openIn(action, most).filter(({ local }) => !known.has(local.name))) {
    if (most === tooManyValues && !isSentBy(action, local.id)) continue;
    const told = messages.flatMap(({ message, fields }) =>
      fields.flatMap((value, at) => (value === undefined ? [] : within(value, message.fields[at]!.type, local.type))),
    );
    rows = [...ImmutableSet(told)].flatMap((value) => rows.map((row) => new Map(row).set(local.name, value)));
  }
  return rows;
}

/** Then no other value can explain a step whose messages are told. */
const isSentBy = ({ body }: Action, id: number): boolean =>
  body.some(
    (one) => one.kind === "send" && one.fields.some((field) => field.kind === "local" && field.local.id === id),
  );

/** The value, or those of its arguments, that are of the type. */
function within(value: Value, type: Type, wanted: Type): readonly Value[] {
  if (compatible(type, wanted)) return [value];
  if (type.kind !== "variant") return [];
  const { index, arguments: given } = value as Variant;
  return type.cases[index]!.fields.flatMap((field, at) => within(given.get(at)!, field.type, wanted));
}
