/** The async context in which a socket or a server was opened. Node runs its events there, even if another request has caused them. */
import { AsyncResource } from "node:async_hooks";
import type { EventEmitter } from "node:events";

export class HandleContext extends AsyncResource {
  constructor() {
    super("VirtualHandle");
  }

  /** Makes the listeners of one event run in this context. */
  adopt(emitter: EventEmitter, event: string): void {
    const { emit } = emitter;
    const value = (...given: [string, ...unknown[]]): boolean =>
      given[0] === event ? this.runInAsyncScope(emit, emitter, ...given) : emit.apply(emitter, given);
    Object.defineProperty(emitter, "emit", { value, writable: true, configurable: true });
  }
}
