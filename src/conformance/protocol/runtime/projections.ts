/** Messages of code that hold more than those of its model: they arrive whole, and the model sees what the definition says. */
import { complaintOf, dataText } from "./plain-data.ts";

/** The `messages` of a protocol. */
export interface Projections {
  readonly [type: string]: (fields: never) => object;
}

/** The fields of a message as the model has them. */
export function fieldsSeen(views: Projections | undefined, type: string, fields: object): object {
  if (!views || !Object.hasOwn(views, type)) return fields;
  try {
    return views[type]!(fields as never);
  } catch (problem) {
    throw complaintOf("the definition", problem, `messages.${type}(${dataText(fields, type)})`);
  }
}
