/** A test protocol: a lock that expires unless it is released in time, with clients that are sometimes late. */
import type { Process, Protocol } from "../../../../src/index.ts";

const lasts = 300;

export const server: Process = {
  recover: () => ({ holder: null }),
  step({ holder }, { type, from }) {
    switch (type) {
      case "Request":
        if (holder !== null) return { send: { type: "Refuse", to: from } };
        return { state: { holder: from }, send: { type: "Grant", to: from }, later: { type: "lease", after: lasts } };
      case "Release":
        if (holder !== from) return undefined;
        return { state: { holder: null }, later: { type: "lease", after: null } };
      case "lease":
        return { state: { holder: null } };
      default:
        return undefined;
    }
  },
};

export const lease: Protocol = {
  model: "lease.spec",
  processes: { Server: server },
  *workload(_operation, { random }) {
    for (let times = 0; times < 10; times++) {
      const answer = yield { request: { type: "Request" }, within: 100 };
      if (answer?.type === "Grant") {
        // Sometimes holds the lock for longer than the lease.
        yield { within: 400 * random() };
        yield { request: { type: "Release" }, within: 1 };
      }
      yield { within: 100 * random() };
    }
    return undefined;
  },
  timing: (now) => {
    let granted = 0;
    return {
      "a lease lasts as long as it was promised": ({ before, input, after }) => {
        const [old, holder] = [before?.holder ?? null, after.holder];
        if (old === null && holder !== null) granted = now();
        const isLost = old !== null && holder !== old && !(input.type === "Release" && input.from === old);
        return isLost && now() - granted < lasts ? `${old} loses it after ${now() - granted} ms` : undefined;
      },
    };
  },
};
