// An ordinary async service. It knows nothing of Lockstep.
import { Mutex } from "async-mutex";

/** Has a race: while the write for one request is under way, a second request also finds the lock free. */
export class RacyLockService {
  holder = null;

  constructor(db, send) {
    this.db = db;
    this.send = send;
  }

  async load() {
    this.holder = (await this.db.get("holder")) ?? null;
    return this;
  }

  async request(client) {
    if (this.holder) return this.send(client, { type: "Refuse" });
    await this.db.put("holder", client);
    this.holder = client;
    await this.send(client, { type: "Grant" });
  }

  async check(client) {
    if (this.holder === client) await this.send(client, { type: "Grant" });
  }

  async release() {
    await this.db.put("holder", null);
    this.holder = null;
  }
}

/** Handles one message at a time. */
export class LockService extends RacyLockService {
  #mutex = new Mutex();

  request(client) {
    return this.#mutex.runExclusive(() => super.request(client));
  }

  check(client) {
    return this.#mutex.runExclusive(() => super.check(client));
  }

  release() {
    return this.#mutex.runExclusive(() => super.release());
  }
}
