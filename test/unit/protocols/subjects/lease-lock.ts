/** Test settings for the lease lock. */
import { plantedBugs } from "../../../../src/protocols/lease-lock/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

const once = { Clients: 1, MaxAsks: 1 };

export const leaseLock: Subject = {
  code: ["service.ts", "client.ts", "storage.ts", "terms.ts"],
  named: {
    small: 1282,
    crash: 6302,
    reordering: 29470,
    "three-requests": 7594,
    "slow-clock": 6446,
    "two-applications": 2285,
  },
  searches: [
    [once, 53],
    [{ ...once, Lease: 3, Pauses: 1, "drift.total": 1 }, 573],
    [{ Clients: 1, "crash.total": 1 }, 1453],
    "small",
    [{ Clients: 1, InFlight: 2 }, 936],
  ],
  seeds: 100,
  runs: [{ Pauses: 1 }],
  cluster: {
    options: ["--set", "Clients=2"],
    script: "add 3; ann: acquire c1; kill c1; kill service; kill storage; start service; start storage; add 4; read",
    answers: /^7$/m,
  },
  bugs: plantedBugs,
  explained: {
    "service.ts service: drop field 3": equivalent("it differs only for token 0, which no client sends"),
    "terms.ts intervalOf: off by one 1": {
      kind: "missed",
      why: "the client only sends requests more often than necessary",
    },
  },
};
