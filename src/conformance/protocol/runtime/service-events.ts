/** What the adapter of an async service adds to the inputs and the state of its process, and how reports show that. */
import { isRecord } from "../../../base/support/index.ts";

/** Fields of the state. */
export const [heldField, historyField] = ["#held", "#history"] as const;
/** Fields of the inputs. */
export const [nowField, seedField] = ["#now", "#seed"] as const;

const adapterFields: readonly string[] = [heldField, historyField, nowField, seedField];

/** Returns a state or an input without those fields. */
export const withoutAdapterFields = <Data>(data: Data): Data =>
  isRecord(data) && adapterFields.some((field) => field in data)
    ? (Object.fromEntries(Object.entries(data).filter(([field]) => !adapterFields.includes(field))) as Data)
    : data;

/** The type of the inputs that complete a disk call or fire a timer. */
export const serviceEventType = "#event";

/** Whether such an input completes a disk call. Its latency is the adapter's choice, and not a delay of the code. */
export const isDiskCompletion = (input: { readonly type: string }): boolean =>
  input.type === serviceEventType && "call" in input;

/**
 * Describes such an input, and returns undefined for any other. `withLine` adds the line that made the call or set the
 * timer.
 */
export function serviceEventText(input: object, withLine: boolean): string | undefined {
  const { type, text, at } = input as { readonly [field: string]: unknown };
  if (type !== serviceEventType) return undefined;
  return withLine && at !== undefined ? `${text} (${at})` : `${text}`;
}
