/** Replaces properties with hooks, and puts the originals back. `compare` and `explore` install all hooks through it. */

export class PropertyPatches {
  readonly #patches: { readonly owner: object; readonly key: string | symbol; undo(): void }[] = [];
  #restores = 0;

  /** Does nothing if the property cannot be redefined. */
  replace(owner: object, key: string | symbol, value: object): void {
    if (key === "__proto__") {
      const parent = Object.getPrototypeOf(owner);
      if (Reflect.setPrototypeOf(owner, value)) this.#note(owner, key, () => Reflect.setPrototypeOf(owner, parent));
      return;
    }
    const before = Reflect.getOwnPropertyDescriptor(owner, key);
    // The global object of a `vm` context takes an omitted attribute for false.
    const { enumerable = false, configurable = true, writable = true } = before ?? {};
    if (!Reflect.defineProperty(owner, key, { value, enumerable, configurable, writable })) return;
    this.#note(owner, key, () => {
      // What a test has installed in the meantime stays.
      if (Reflect.get(owner, key) === value) putBack(owner, key, before);
    });
  }

  /** Routes each read of a property through `read`, which receives the real value. Writes go to the real property. */
  interceptReads(owner: object, key: string | symbol, read: (real: unknown, self: object) => unknown): void {
    this.intercept(
      owner,
      key,
      (readReal, self) => read(readReal(), self),
      (_, writeReal) => writeReal(),
    );
  }

  /**
   * Routes each read and write of a property through a function, which may pass it on to the real property. No hook sees
   * `Object.defineProperty`, so the returned function makes up for one: it installs the hooks again, and writes the value.
   * It returns false once the hooks are removed.
   */
  intercept(
    owner: object,
    key: string | symbol,
    read: (readReal: () => unknown, self: object) => unknown,
    write: (value: unknown, writeReal: () => void) => void,
  ): () => boolean {
    const real: object = Object.create(Object.getPrototypeOf(owner));
    const before = Reflect.getOwnPropertyDescriptor(owner, key);
    if (before) Reflect.defineProperty(real, key, before);
    const hooks = {
      get(this: object) {
        return read(() => Reflect.get(real, key, this), this);
      },
      set(this: object, value: unknown) {
        write(value, () => Reflect.set(real, key, value, this === owner ? real : this));
      },
      enumerable: before?.enumerable ?? false,
      configurable: true,
    };
    if (!Reflect.defineProperty(owner, key, hooks)) return () => false;
    const restores = this.#restores;
    this.#note(owner, key, () => putBack(owner, key, Reflect.getOwnPropertyDescriptor(real, key)));
    return () => {
      if (restores !== this.#restores) return false;
      if (Reflect.getOwnPropertyDescriptor(owner, key)?.get === hooks.get) return true;
      const value: unknown = Reflect.get(owner, key);
      Reflect.defineProperty(owner, key, hooks);
      hooks.set.call(owner, value);
      return true;
    };
  }

  restore(): void {
    this.#restores++;
    for (const { undo } of this.#patches.splice(0).reverse()) undo();
  }

  /** Runs `work` with the originals in place, and then installs the same hooks again. */
  without<Result>(work: () => Result): Result {
    const redo = this.#patches.map(({ owner, key }) => {
      const [parent, current] = [Object.getPrototypeOf(owner), Reflect.getOwnPropertyDescriptor(owner, key)];
      return () => (key === "__proto__" ? Reflect.setPrototypeOf(owner, parent) : putBack(owner, key, current));
    });
    for (const { undo } of this.#patches.toReversed()) undo();
    try {
      return work();
    } finally {
      for (const one of redo) one();
    }
  }

  #note(owner: object, key: string | symbol, undo: () => void): void {
    this.#patches.push({ owner, key, undo });
  }
}

function putBack(owner: object, key: string | symbol, descriptor: PropertyDescriptor | undefined): void {
  if (descriptor) Reflect.defineProperty(owner, key, descriptor);
  else Reflect.deleteProperty(owner, key);
}
