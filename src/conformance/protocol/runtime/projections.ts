/**
 * Projects messages that carry more data than the model's onto the fields that the model sees. The recipient still gets
 * the whole message.
 */
import { canonicalText, wrapThrown } from "./plain-data.ts";

/** The `messages` of a protocol. */
export interface Projections {
  readonly [type: string]: (fields: never) => object;
}

/** Returns the fields of a message as the model sees them. */
export function projectFields(views: Projections | undefined, type: string, fields: object): object {
  if (!views || !Object.hasOwn(views, type)) return fields;
  try {
    return views[type]!(fields as never);
  } catch (problem) {
    throw wrapThrown("the definition", problem, `messages.${type}(${canonicalText(fields, type)})`);
  }
}
