/** Finds the shared state that the user's code names, but that the search has not compared, or only in part. */
import { addedProcessKeys, isPlatformGlobal } from "../../instrumentation/interception/index.ts";
import { sourceOf } from "../../instrumentation/javascript/index.ts";
import { type AnyFunction, isUserFile, type Runtime, userRealm } from "../runtime/index.ts";

/** The settings that Node keeps in built-in objects. */
const platformSettings = ["stackTraceLimit", "poolSize"];

/** Whether a text has a name as a whole word. */
const hasWord = (text: string, word: string): boolean => text.includes(word) && text.split(/[^\w$]+/).includes(word);

/** The values of the global variables that occur in these texts, other than the platform's. */
export const globalsNamedIn = (texts: readonly string[]): readonly unknown[] =>
  Object.keys(userRealm())
    .filter((key) => !isPlatformGlobal(userRealm(), key) && texts.some((text) => hasWord(text, key)))
    .map((key) => Reflect.getOwnPropertyDescriptor(userRealm(), key)!.value);

/** The data that other code has put into built-in objects, such as `Math.cache`. */
function* builtInData(): Generator<readonly [owner: string, key: string]> {
  const realm = userRealm();
  for (const name of Object.getOwnPropertyNames(realm)) {
    if (!/^(?:[A-Z]|console$)/.test(name) || !isPlatformGlobal(realm, name)) continue;
    const builtIn = Object(Reflect.getOwnPropertyDescriptor(realm, name)!.value);
    for (const [path, owner] of [
      [name, builtIn],
      [`${name}.prototype`, Object(builtIn.prototype)],
    ])
      for (const key of Object.keys(owner)) {
        const { value, writable } = Reflect.getOwnPropertyDescriptor(owner, key)!;
        if (writable && typeof value !== "function" && !platformSettings.includes(key)) yield [path, key];
      }
  }
  for (const key of addedProcessKeys(new Set())) yield ["process", key];
}

export class UnwatchedState {
  readonly #runtime: Runtime;
  readonly #loadedTexts: readonly string[];

  /** `loadedTexts` are the user's own modules that nodes have loaded. */
  constructor(runtime: Runtime, loadedTexts: readonly string[]) {
    this.#runtime = runtime;
    this.#loadedTexts = loadedTexts;
  }

  /** The properties of built-in objects that hold data. */
  get builtIns(): readonly string[] {
    const isWatched = (name: string) =>
      this.#runtime.outerScopes.some(({ reachable }) => [...reachable.objects.values()].includes(name));
    return [...builtInData()]
      .filter(([owner, key]) => this.#hasCode((text) => hasWord(text, key) && hasWord(text, owner.split(".")[0]!)))
      .map((parts) => parts.join("."))
      .filter((name) => !isWatched(name));
  }

  /** The global variables that were too large to inspect. */
  get largeGlobals(): readonly string[] {
    return this.#runtime.outerScopes.flatMap(({ reachable }) =>
      [...reachable.cutGlobals].filter(
        (key) =>
          reachable.referencesToGlobal(key).some(({ holder }) => this.#isUsers(holder)) ||
          this.#hasCode((text) => hasWord(text, key) || /\bglobal(?:This)?\[/.test(text)),
      ),
    );
  }

  #hasCode(matches: (text: string) => boolean): boolean {
    return (
      this.#loadedTexts.some(matches) ||
      this.#runtime.outerScopes.some(({ reachable }) =>
        [...reachable.variables.keys()].some((fn) => matches(sourceOf(fn)) && this.#isUsers(fn)),
      )
    );
  }

  #isUsers(fn: object): boolean {
    return typeof fn === "function" && isUserFile(this.#runtime.inspector!.fileOf(fn as AnyFunction) ?? "");
  }
}
