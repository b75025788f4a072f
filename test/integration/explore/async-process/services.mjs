/** Services for lock.spec that are wrong, or are written in unusual ways. */
import { LockService } from "../../../../examples/async-lock/lock-service.mjs";
import server from "../../../../examples/async-lock/server.mjs";

/** Keeps the holder only on disk, and works through a mailbox, so `receive` has no promise to return. */
export const mailbox = {
  start({ disk, send }) {
    const queue = [];
    async function drain() {
      for (; queue.length > 0; queue.shift()) {
        const { type, from } = queue[0];
        if (type === "Release") await disk.put("holder", null);
        else if (await disk.get("holder")) send(from, { type: "Refuse" });
        else await disk.put("holder", from).then(() => send(from, { type: "Grant" }));
      }
    }
    return (message) => {
      if (queue.push(message) === 1) drain();
    };
  },
  receive: (post, message) => post(message),
  shows: (_post, disk) => ({ holder: disk.holder }),
};

export const stuck = { ...server, receive: () => new Promise(() => {}) };

export const throwing = {
  ...server,
  async receive() {
    throw new RangeError("no such lock");
  },
};

export const misusingDisk = { ...server, start: ({ disk, send }) => new LockService({ get: disk.load }, send).load() };

export const misspelt = { start: server.start, recieve: server.receive, shows: server.shows };

/** For lease.spec. */
const leaseOf = (startsTimer) => ({
  timers: { lease: 2000 },
  start: () => ({ held: false, timer: undefined }),
  receive(lease, { type }) {
    if (type !== "renew") return;
    clearTimeout(lease.timer);
    lease.held = true;
    if (startsTimer) lease.timer = setTimeout(() => Object.assign(lease, { held: false }), 2000);
  },
  shows: ({ held }) => ({ held }),
});
export const lease = leaseOf(true);
export const endlessLease = leaseOf(false);

/** For limiter.spec. */
export const limiter = {
  start: () => ({ next: 0 }),
  receive(limiter) {
    if (performance.now() >= limiter.next) limiter.next = performance.now() + 2000;
  },
  shows: ({ next }) => ({ next: next / 1000 }),
};

/** For lock.spec. It is correct only if its two writes complete in order. */
const pipelinedWith = (orderedDisk) => ({
  orderedDisk,
  start: async ({ disk, send }) => {
    const put = (key, value) => Promise.all([disk.put(key, null), disk.put(key, value)]);
    return new LockService({ get: disk.get, put }, send).load();
  },
  receive: server.receive,
  shows: server.shows,
});
export const ordered = pipelinedWith(true);
export const unordered = pipelinedWith(false);
