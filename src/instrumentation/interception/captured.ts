/** Hooks the clocks, random sources and timers that a module captured when it was loaded, as in `const now = Date.now`. */

import { factsOf } from "../javascript/index.ts";
import type { Inspector } from "./inspector.ts";
import { type AnyFunction, hookFor, type Observer, observed } from "./interception.ts";
import type { Capture, Reachable } from "./reachable.ts";
import type { Source } from "./sources.ts";

/**
 * Properties are replaced and restored together with the globals. A variable can only be set while a function that sees it is
 * paused, so that is done when one is first entered, and the hook stays there. `inspector` must stay open until then.
 */
export function hookCaptured(
  { captures, mayImportSources, otherRealms, unreplaceable }: Reachable,
  observer: Observer,
  inspector: Inspector,
): readonly Capture[] {
  observer.hooksImports = mayImportSources || captures.some(({ isVariable }) => isVariable);
  observer.captured.push(...otherRealms);
  for (const { source, holder, name, isVariable } of captures)
    if (!isVariable) observer.captured.push({ ...source, owner: holder, key: name });
  for (const [holder, { name, kind }] of unreplaceable) {
    const message = `\`${holder}\` holds \`${name}\`, a ${kind}, where its calls cannot be checked: declare its values in \`readings\`, and take them from the input`;
    observer.warnings.set(`${name} ${holder}`, { message, call: name });
  }
  // Variables that are imports already refer to a hook while the hooks are installed, so filter them out.
  const isCaptured = ({ holder, name, value }: Capture) =>
    inspector.internalsOf(holder as AnyFunction).scopes.some(({ object }) => object[name] === value);
  const variables = captures.filter(({ isVariable }) => isVariable);
  return variables.length === 0 ? [] : observed(observer, () => variables.filter(isCaptured));
}

type HookOf = (source: Source, original: AnyFunction) => AnyFunction;

export function hookVariables(variables: readonly Capture[], inspector: Inspector, hookOf: HookOf = hookFor): void {
  for (const holder of new Set(variables.map((capture) => capture.holder)))
    inspector.onEntry(holder as AnyFunction, (entry) => {
      for (const { source, name, value } of variables.filter((capture) => capture.holder === holder))
        entry.replace(name, value, hookOf(source, value));
    });
}

/** A private field can only be set from inside its class, so this also waits until a function that names it is entered. */
export function hookPrivateFields(
  { capturingFields, variables }: Reachable,
  inspector: Inspector,
  hookOf: HookOf = hookFor,
): void {
  for (const { owner, key, value, source } of capturingFields) {
    // Another class may have a field of the same name.
    const setter = `(owner$, value$) => { if (${key} in owner$) owner$.${key} = value$; }`;
    for (const holder of [...variables.keys()].filter((fn) => factsOf(fn).namesProperty(key)))
      inspector.onEntry(holder, (entry) => {
        const set = entry.evaluate(setter) as ((owner: object, hook: AnyFunction) => void) | undefined;
        set?.(owner, hookOf(source, value as AnyFunction));
      });
  }
}
