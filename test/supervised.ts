/** Creates supervisors for tests that call a search directly. */
import { setTimeout as sleep } from "node:timers/promises";
import { type Environment, idleEnvironment, Supervisor } from "../src/base/support/index.ts";

/** By default its clock stands still, and nothing stops it. */
export const supervised = (environment: Partial<Environment> = {}, limits?: Parameters<Supervisor["child"]>[0]) =>
  new Supervisor({ ...idleEnvironment, ...environment }, limits);

/** Lets a search poll while its workers are busy. */
export const realTime = { now: () => performance.now(), computer: { sleep } };
