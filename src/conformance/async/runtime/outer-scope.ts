/**
 * What the user's functions can reach outside themselves: modules, and the variables around them. All instances of a node share
 * it. It may hold a clock that was read at load time (`const now = Date.now`), or state that makes a replay differ.
 */
import { types } from "node:util";
import { type Capture, type Inspector, Reachable, variablesIn } from "../../lockstep/index.ts";
import { NodeError } from "./errors/node-error.ts";
import { type AnyFunction, hookOf, type Patches } from "./globals/patches.ts";
import { readingSubstitutes } from "./globals/readings.ts";
import { platformFilter } from "./platform-code.ts";

const maxFunctions = 5000;
const maxNames = 5;

export class OuterScope {
  readonly #inspector: Inspector;
  readonly #reachable: Reachable;
  readonly #hookedVariables = new Set<Capture>();

  /** The real globals must be in place, since captured functions are recognized by identity. */
  constructor(inspector: Inspector, roots: object) {
    this.#inspector = inspector;
    this.#reachable = new Reachable(inspector, roots, { maxFunctions, ...platformFilter() });
    inspector.releaseObjects();
    for (const [holder, { name }] of this.#reachable.unreplaceable)
      throw new NodeError(
        "nondeterminism",
        `\`${holder}\` holds the real \`${name}\` where it cannot be made virtual. Wrap it in a function: \`() => ${name}()\`.`,
      );
  }

  /** Compilers keep private fields in such collections. */
  get weakCollections(): readonly (WeakMap<object, unknown> | WeakSet<object>)[] {
    return [...this.#reachable.objects.keys()].flatMap(({ object }) =>
      types.isWeakMap(object) || types.isWeakSet(object) ? [object as WeakSet<object>] : [],
    );
  }

  /** The name of a variable through which a function refers to this object. */
  variableHolding(object: object): string | undefined {
    return [...this.#reachable.variables.values()].flat().find(({ value }) => value === object)?.name;
  }

  /** Hooks the captured clocks and random sources. Call it after the globals and named imports have been hooked. */
  hookCaptured(patches: Patches): void {
    const { captures, capturingFields, variables } = this.#reachable;
    for (const capture of captures) {
      const { source, holder, name, value, isVariable } = capture;
      const substitute = readingSubstitutes[source.name];
      if (!substitute) continue;
      if (name === "__proto__") patches.replace(holder, name, hookOf(value, substitute));
      else if (!isVariable) patches.hook(holder, name, substitute);
      else if (!this.#hookedVariables.has(capture) && this.#valueOf(holder as AnyFunction, name) === value) {
        // A variable can only be set while a function that sees it is paused. The hook stays there.
        this.#hookedVariables.add(capture);
        this.#inspector.onEntry(holder as AnyFunction, (entry) =>
          entry.replace(name, value, hookOf(value, substitute)),
        );
      }
    }
    for (const { owner, key, value, source } of capturingFields) {
      const substitute = readingSubstitutes[source.name];
      if (!substitute) continue;
      const setter = `(owner$, value$) => { if (${key} in owner$) owner$.${key} = value$; }`;
      for (const holder of variables.keys())
        if (Function.prototype.toString.call(holder).includes(`.${key}`))
          this.#inspector.onEntry(holder, (entry) => {
            const set = entry.evaluate(setter) as ((owner: object, hook: AnyFunction) => void) | undefined;
            set?.(owner, hookOf(value as AnyFunction, substitute));
          });
    }
  }

  #valueOf(holder: AnyFunction, name: string): unknown {
    return variablesIn(this.#inspector.internalsOf(holder).scopes, [name])[0]?.value;
  }

  /** The names of the first few variables and objects that have changed since the scope was read. */
  changedNames(): readonly string[] {
    const names = new Set<string>();
    for (const [holder, before] of this.#reachable.variables) {
      const { scopes } = this.#inspector.internalsOf(holder);
      for (const { name, value, depth } of before)
        if (typeof value !== "function" && !Object.is(scopes[depth]?.object[name], value)) names.add(name);
    }
    for (const [snapshot, name] of this.#reachable.objects) {
      const now = snapshot.retake();
      // Hooks are no change of state.
      for (const [key, value] of snapshot.properties) if (typeof value === "function") now.properties.set(key, value);
      if (!snapshot.isWeak && !snapshot.equals(now)) names.add(name);
    }
    return [...names].slice(0, maxNames);
  }
}
