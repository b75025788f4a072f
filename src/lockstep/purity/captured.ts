/** Hooks the clocks, random sources and timers that a module captured when it was loaded, as in `const now = Date.now`. */
import type { Inspector } from "./inspector.ts";
import { type AnyFunction, hookFor, type Observer, observed } from "./interception.ts";
import type { Capture, Reachable } from "./reachable.ts";

/**
 * Properties are replaced and restored together with the globals. A variable can only be set while a function that sees it is
 * paused, so that is done when one is first entered, and the hook stays there. `inspector` must stay open until then.
 */
export function hookCaptured(
  { captures, mayImportSources, otherRealms }: Reachable,
  observer: Observer,
  inspector: Inspector,
): readonly Capture[] {
  observer.hooksImports = mayImportSources || captures.some(({ isVariable }) => isVariable);
  observer.captured.push(...otherRealms);
  for (const { source, holder, name, isVariable } of captures)
    if (!isVariable) observer.captured.push({ ...source, owner: holder, key: name });
  // Of the variables, those that are imports have a hook while the hooks are installed.
  const isCaptured = ({ holder, name, value }: Capture) =>
    inspector.internalsOf(holder as AnyFunction).scopes.some(({ object }) => object[name] === value);
  const variables = captures.filter(({ isVariable }) => isVariable);
  return variables.length === 0 ? [] : observed(observer, () => variables.filter(isCaptured));
}

export function hookVariables(variables: readonly Capture[], inspector: Inspector): void {
  for (const holder of new Set(variables.map((capture) => capture.holder)))
    inspector.onEntry(holder as AnyFunction, (entry) => {
      for (const { source, name, value } of variables.filter((capture) => capture.holder === holder))
        entry.replace(name, value, hookFor(source, value));
    });
}
