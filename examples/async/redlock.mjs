// redlock: a lock that is held on a majority of independent Redis servers.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import Redlock from "redlock";
import { Redis } from "./redis.mjs";

/** Creates a Redlock whose clients call a store's method instead of running a Lua script. */
function connect(servers) {
  const clientOf = (server) => ({
    evalsha(hash, _keyCount, args) {
      const method = ["acquire", "extend", "release"].find((name) => redlock.scripts[`${name}Script`].hash === hash);
      return server[method](...args);
    },
  });
  const redlock = new Redlock(servers.map(clientOf), { retryCount: 0 });
  return redlock;
}

/** Tries to take the lock. Returns the time at which it expires, or 0. */
const contender = (servers) =>
  connect(servers)
    .acquire(["x"], 1000)
    .then(
      (lock) => lock.expiration,
      () => 0,
    );

const onTwo = ({ r1, r2 }) => contender([r1, r2]);
const onThree = ({ r1, r2, r3 }) => contender([r1, r2, r3]);

/** Passes: two clients never hold the lock at once. The system is large, so this makes random runs. */
export const oneHolder = {
  stores: { r1: new Redis(), r2: new Redis(), r3: new Redis() },
  nodes: { a: onThree, b: onThree },
  faults: { fail: 1, late: 1 },
  stalls: [1000],
  seeds: 200,
  always: ({ a, b }) => !(a > Date.now() && b > Date.now()),
};

/** Fails: if each client wins one of two servers, `acquire` never settles. */
export const tie = { stores: { r1: new Redis(), r2: new Redis() }, nodes: { a: onTwo, b: onTwo } };

/** Fails: if the server answers slowly, `acquire` resolves with a lock that has expired. */
export const expired = {
  stores: { r1: new Redis() },
  nodes: {
    async app({ r1 }) {
      const lock = await connect([r1]).acquire(["x"], 1000);
      assert(lock.expiration > Date.now(), "the lock has already expired");
    },
  },
  faults: { late: 1 },
  stalls: [1000],
};

/** Fails: if the routine ends during an extension, `using` leaves a timer behind that later aborts the signal. */
export const leftoverTimer = {
  stores: { r1: new Redis() },
  nodes: {
    async app({ r1 }) {
      const signal = await connect([r1]).using(["x"], 1000, (signal) => sleep(488, signal));
      await sleep(2000);
      assert(!signal.aborted, "a timer of `using` fired after it had returned");
    },
  },
};
