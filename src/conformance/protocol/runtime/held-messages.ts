/**
 * Held messages: those that a node has received and is still working on. The code lists them in `holds`. They stay in
 * flight for the model until a step has the effects of their handler.
 */
import { isRecord } from "../../../base/support/index.ts";
import { UncheckableError, wrapThrown } from "./plain-data.ts";
import { isSame } from "./same-data.ts";

/** The part of a process that lists its held messages. */
export interface HoldingCode {
  holds?(state: never): unknown;
}

/**
 * Returns, for each of the `received` inputs in order of arrival, whether the code lists it in this state. Of several
 * equal inputs, the oldest finish first.
 */
export function areListed(
  code: HoldingCode,
  node: string,
  state: unknown,
  received: readonly object[],
): readonly boolean[] {
  const listed = [...listOf(code, node, state)];
  const isListed = (input: object) => {
    // A listed input may also have the fields of its readings.
    const fields = Object.entries(input);
    const at = listed.findIndex((one) => fields.every(([name, value]) => isSame(one[name], value)));
    if (at >= 0) listed.splice(at, 1);
    return at >= 0;
  };
  return received.toReversed().map(isListed).reverse();
}

function listOf(code: HoldingCode, node: string, state: unknown): readonly { readonly [field: string]: unknown }[] {
  let listed: unknown;
  try {
    listed = code.holds?.(state as never);
  } catch (problem) {
    throw wrapThrown(node, problem, "holds(…)");
  }
  if (Array.isArray(listed) && listed.every(isRecord)) return listed;
  throw new UncheckableError(`\`holds\` of ${node} must return an array of the inputs that the node is working on`);
}
