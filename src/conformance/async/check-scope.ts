/**
 * Detects a check that reads a variable which the nodes change, as in `let holders = 0` beside the call of `explore`.
 * The search runs the nodes' steps in no particular order, so such a variable means nothing, and neither does the verdict.
 */
import { variablesIn } from "../lockstep/index.ts";
import type { Settings } from "./options.ts";
import { OuterScope, type Runtime } from "./runtime/index.ts";
import { UnexplorableError } from "./stores/index.ts";

/** Returns a function to call after the search. It throws `UnexplorableError` if there is such a variable. */
export function watchChecks({ inspector }: Runtime, { always, atEnd, as, nodes }: Settings): () => void {
  if (!inspector) return () => {};
  const checks = Object.entries({ always, atEnd, as }).flatMap(([name, fn]) =>
    fn ? [{ name, fn, scope: new OuterScope(inspector, { [name]: fn }) }] : [],
  );
  return () => {
    let ofNodes: OuterScope | undefined;
    for (const { name, fn, scope } of checks) {
      const changed = scope.changedNames().map((path) => path.split(".")[0]!);
      if (changed.length === 0) continue;
      for (const variable of variablesIn(inspector.internalsOf(fn).scopes, changed)) {
        ofNodes ??= new OuterScope(inspector, Object.fromEntries(nodes));
        if (ofNodes.hasVariable(variable.name, variable.value))
          throw new UnexplorableError(
            `\`${name}\` and a node share the variable \`${variable.name}\`, which has changed. The search runs the nodes many times and cannot reset it. Keep it in a store, or return it from the node, and read it from the argument of \`${name}\``,
          );
      }
    }
  };
}
