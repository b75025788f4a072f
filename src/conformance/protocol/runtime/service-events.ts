/** The inputs with which an async service learns that one of its disk calls has completed, or a timer has fired. */

export const serviceEventType = "#event";

/**
 * Describes such an input, and returns undefined for any other. `withLine` adds the line that made the call or set the
 * timer.
 */
export function serviceEventText(input: object, withLine: boolean): string | undefined {
  const { type, text, at } = input as { readonly [field: string]: unknown };
  if (type !== serviceEventType) return undefined;
  return withLine && at !== undefined ? `${text} (${at})` : `${text}`;
}
