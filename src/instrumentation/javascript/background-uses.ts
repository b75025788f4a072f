/** Tells a list that only a test's teardown reads from a queue that a timer or a worker loop drains. */
import { functionName, isFunction, type Syntax } from "./syntax.ts";
import { argumentsOf, isObjectOfMember, keyOf, nameOf, type Path } from "./tree.ts";
import { destinationOf } from "./value-flow.ts";
import { writingMethods } from "./variable-uses.ts";

/** Functions that call their argument later. */
const schedulers =
  /^(?:set(?:Interval|Timeout|Immediate)|nextTick|queueMicrotask|then|on|once|add(?:Event)?Listener|subscribe|schedule\w*)$/;

/**
 * Whether work that nothing waits for may read a variable of this file, directly or through the file's functions. That is
 * so for `setInterval(flush)` and `void work()`, but not for `afterEach(flush)` and `await flush()`. It is also so if the
 * file does not declare the variable. Names are matched in all scopes.
 *
 * Other files are not searched, so a caller must state a negative result as an assumption.
 */
export function mayBeReadInBackground({ references, paths }: Syntax, variable: string): boolean {
  const uses = references.filter(({ name }) => name === variable);
  if (uses.length === 0 || uses.some(({ scope }) => !scope)) return true;
  // As in `startWorker(queue)`.
  if (uses.some(({ parent }) => "callee" in parent.node && isUnawaited(parent))) return true;
  // The set grows during the iteration.
  const readers = new Set<Path>(uses.filter(({ member = "" }) => !writingMethods.includes(member)));
  for (const path of readers) {
    const { node, parent } = path;
    if ("callee" in parent.node && !argumentsOf(path) && schedulers.test(nameOf(parent.node.callee) ?? "")) return true;
    if (!isFunction(node)) {
      readers.add(parent);
      continue;
    }
    const name = functionName(path);
    const aliases = name === undefined ? [path] : paths.filter((one) => isUseOf(name, one));
    if (node.async && aliases.some((one) => argumentsOf(one) && isUnawaited(one.parent))) return true;
    for (const next of name === undefined ? [parent] : aliases) readers.add(next);
  }
  return false;
}

const isUseOf = (name: string, { node, parent }: Path): boolean =>
  nameOf(node) === name && !("id" in parent.node && parent.node.id === node);

/** Whether the result of a call is dropped or only kept, as in `work().catch(log)` and `const done = work()`. */
function isUnawaited(call: Path): boolean {
  if (isObjectOfMember(call))
    return /^(?:then|catch|finally|start|run)$/.test(keyOf(call.parent.node) ?? "") && isUnawaited(call.parent.parent);
  const holder = destinationOf(call)?.parent.node.type;
  return holder === undefined || holder === "VariableDeclarator" || holder === "AssignmentExpression";
}
