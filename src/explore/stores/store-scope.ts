/**
 * Watches what a store's code can reach outside the store, such as the variables of a closure. All instances share it,
 * so it cannot be reset between schedules and must never change.
 */
import { OuterScope, type Runtime } from "../runtime/index.ts";
import { UnexplorableError, uncopyableStore } from "./unexplorable.ts";

export class StoreScope {
  readonly #name: string;
  readonly #given: object;
  /** Undefined where Node has no inspector. */
  readonly #scope: OuterScope | undefined;
  readonly #weakCollections: readonly (WeakMap<object, unknown> | WeakSet<object>)[];
  #calls = 0;

  /** `given` is the store, or a function that creates it. */
  constructor({ inspector }: Runtime, name: string, given: object) {
    this.#name = name;
    this.#given = given;
    this.#scope = inspector && new OuterScope(inspector, { [name]: given });
    this.#weakCollections = [...(this.#scope?.weakCollections ?? [])];
    const variable = typeof given === "function" ? undefined : this.#scope?.variableHolding(given);
    if (variable !== undefined)
      throw uncopyableStore(name, given, `its methods refer to it as \`${variable}\` instead of \`this\``);
  }

  /** Whether a `WeakMap` or `WeakSet` holds state for an object, as it does for compiled `#private` fields. */
  hasWeakEntry(object: object): boolean {
    return this.#weakCollections.some((collection) => collection.has(object));
  }

  /** A check may take milliseconds, so later calls are sampled. The search must end with one. */
  afterCall(): void {
    const calls = ++this.#calls;
    if (calls <= 64 || (calls & (calls - 1)) === 0) this.check();
  }

  check(): void {
    const [change] = this.#calls === 0 ? [] : (this.#scope?.changes.find() ?? []);
    if (change === undefined) return;
    const variable = change.name;
    const owner = this.#scope!.packageDeclaring(change);
    if (owner !== undefined)
      throw new UnexplorableError(
        `the store \`${this.#name}\` uses the package ${owner}, which keeps state for the whole process in \`${variable}\`, so it cannot be part of a store. Write an object with the methods that the code calls`,
      );
    if (typeof this.#given !== "function")
      throw uncopyableStore(this.#name, this.#given, `it keeps state outside its fields: \`${variable}\` has changed`);
    throw new UnexplorableError(
      `all instances of the store \`${this.#name}\` share \`${variable}\`, which has changed. Create it inside the function that creates the store`,
    );
  }
}
