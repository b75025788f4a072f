/**
 * Marks the objects that Lockstep gives to user code, each with the state that can be reached through it.
 *
 * The mark is a private field, which user code cannot see. A `WeakMap` would mean the same, but each start of an application
 * marks thousands of objects, and the garbage collector is slow on entries whose values lead to further keys.
 */

type Contents = () => readonly unknown[];

/** Makes a subclass add its fields to an existing object. */
class ExistingObject {
  constructor(object: object) {
    // biome-ignore lint/correctness/noConstructorReturn: the result becomes `this` in the subclass
    return object;
  }
}

class HeldValues extends ExistingObject {
  #contents: Contents | undefined;

  static has(object: object): boolean {
    return #contents in object;
  }

  static get(object: object): Contents | undefined {
    return #contents in object ? object.#contents : undefined;
  }

  static set(object: object, contents: Contents): void {
    (#contents in object ? object : new HeldValues(object)).#contents = contents;
  }
}

export const heldValues: Pick<typeof HeldValues, "has" | "get" | "set"> = HeldValues;
