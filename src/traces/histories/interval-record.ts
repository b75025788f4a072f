/** Reads a record that holds a whole operation with its call and return times, like Porcupine's `Operation`. */
import { type Datum, type Fields, isFields } from "./datum.ts";
import { isTransaction } from "./transactions.ts";

export type IntervalRecord = { [Part in "client" | "input" | "output" | "call" | "return"]?: Datum };

const parts = new Map(
  Object.entries({
    client: ["ClientId", "ClientID", "clientId", "client_id", "Client", "client"],
    input: ["Input", "input"],
    output: ["Output", "output"],
    call: ["Call", "call"],
    return: ["Return", "return"],
  }).flatMap(([part, names]) => names.map((name) => [name, part as keyof IntervalRecord] as const)),
);

export const intervalFields: readonly string[] = [...parts.keys()];

/** The fields of such an operation that the record has. */
export function intervalRecordOf(record: Fields): IntervalRecord {
  const found: IntervalRecord = {};
  for (const name in record) {
    const part = parts.get(name);
    if (part) found[part] = record[name];
  }
  return found;
}

/** Porcupine requires a return time, so an operation that timed out is given the largest one. */
export const neverReturned = ({ return: time = null }: IntervalRecord): boolean =>
  time === null || time === 2n ** 63n - 1n;

const nameFields = ["kind", "op", "operation", "f", "type"];

/** Go exports only capitalized fields. */
const uncapitalized = (name: string): string => name.replace(/^[A-Z]+$|^[A-Z]/, (start) => start.toLowerCase());

/** Converts an input to a `call` of the log format. Returns undefined if it does not name its operation. */
export function callOfInput(input: Datum | undefined): Fields | undefined {
  if (typeof input === "string") return { kind: uncapitalized(input) };
  if (isTransaction(input)) return { kind: "txn", value: input };
  if (!isFields(input)) return undefined;
  const renamed = (name: string) => (Object.hasOwn(input, uncapitalized(name)) ? name : uncapitalized(name));
  const fields = Object.fromEntries(Object.entries(input).map(([name, value]) => [renamed(name), value]));
  const nameField = nameFields.find((name) => name in fields) ?? "kind";
  const { [nameField]: name, ...given } = fields;
  return typeof name === "string" ? { ...given, kind: uncapitalized(name) } : undefined;
}
