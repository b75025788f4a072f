/**
 * The listeners that one instance has added to emitters that outlive it. They are attached only while needed, so they
 * neither keep the instance in memory nor get the events of another instance.
 */

export interface OuterListener {
  /** Whether the emitter is one of Node's, of which each real process has its own. */
  readonly isOfProcess: boolean;
  /** What a comparison of instances should see. */
  readonly state: readonly unknown[];
  attach(): void;
  /** Returns false if the listener has been removed in the meantime. */
  detach(): boolean;
}

/**
 * For each node, the latest instance with a listener on an emitter of the test. Those listeners stay attached between
 * the node's steps, because the check for shared state must see them.
 */
const attached = new Map<string, OuterListeners>();

export class OuterListeners {
  readonly #who: string;
  #all: readonly OuterListener[] = [];

  constructor(who: string) {
    this.#who = who;
  }

  /** Removes what earlier searches have left. */
  static detachAll(): void {
    for (const one of attached.values()) one.#detach(false);
    attached.clear();
  }

  get state(): readonly unknown[] {
    return this.#all.map(({ state }) => state);
  }

  /** Takes a listener that the running step has attached. */
  add(listener: OuterListener): void {
    this.#all = [...this.#all, listener];
  }

  enter(): void {
    const latest = attached.get(this.#who);
    if (latest) latest.#detach(false);
    for (const one of this.#all) one.attach();
  }

  leave(): void {
    this.#detach(true);
    this.#detach(false);
    if (this.#all.some(({ isOfProcess }) => !isOfProcess)) attached.set(this.#who, this);
    const latest = attached.get(this.#who);
    for (const one of latest ? latest.#all : []) if (!one.isOfProcess) one.attach();
  }

  #detach(isOfProcess: boolean): void {
    this.#all = this.#all.filter((one) => one.isOfProcess !== isOfProcess || one.detach());
  }
}
