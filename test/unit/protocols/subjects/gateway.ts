/** Test settings for the gateway. */
import { plantedBugs } from "../../../../src/protocols/gateway/planted-bugs.ts";
import { equivalent, type Subject } from "../subject.ts";

export const gateway: Subject = {
  code: ["gateway.ts", "balancer.ts", "breaker.ts", "health.ts", "scaler.ts", "state.ts", "backend.ts", "store.ts"],
  named: {
    small: 262,
    breaker: 637,
    retries: 90,
    keys: 101,
    crash: 836,
    scaling: 3237,
    replacement: 75,
    instances: 148,
    "two-instances": 309,
    access: 1335,
    "two-users": 549,
    "shared-start": 188,
    "shared-retries": 1727,
    "least-connections": 181,
    weighted: 92,
    hashing: 27,
  },
  searches: ["small"],
  seeds: 100,
  traced: [1, 3],
  cluster: {
    options: ["--set", "Backends=2"],
    script: "add 3; kill b1; add 4; kill store; kill gateway; start store; start gateway; read",
    answers: /^7$/m,
  },
  bugs: plantedBugs,
  explained: {
    "scaler.ts retireDrained: empty list 1": {
      kind: "missed",
      why: "of two backends that drain at once, the second only stops later",
    },
    "balancer.ts hash: off by one 5": equivalent("it is another hash function, which serves as well"),
    "gateway.ts gateway.request: drop field 11": equivalent("`failedAt` is only compared with the names of backends"),
  },
};
