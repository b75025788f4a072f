// Connects the service to the model's process type `Server`.
import { LockService, RacyLockService } from "./lock-service.mjs";

/** @type {import("lockstep").AsyncService<RacyLockService>} */
const server = {
  start: ({ disk, send }) => new LockService(disk, send).load(),
  receive: (lock, { type, from }) =>
    type === "Request" ? lock.request(from) : type === "Check" ? lock.check(from) : lock.release(),
  shows: (lock) => ({ holder: lock.holder }),
};
export default server;

/** @type {typeof server} */
export const racy = { ...server, start: ({ disk, send }) => new RacyLockService(disk, send).load() };
