/** Test settings for the sharded store. */
import { plantedBugs } from "../../../../src/protocols/sharded-store/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const shardedStore: Subject = {
  code: ["controller.ts", "node.ts", "parts.ts", "replica.ts", "store.ts"],
  named: {
    small: 144,
    membership: 2340,
    sessions: 318,
    replication: 493,
    "three-replicas": 338,
    failover: 255,
    "new-replica": 744,
    "away-and-back": 1015,
    "interrupted-move": 761,
    "two-shards": 653,
    parts: 720,
    "parts-and-back": 309,
    "second-copy": 9021,
    "two-primaries": 2834,
    "two-failovers": 74_166,
  },
  searches: ["small", "failover", "replication"],
  seeds: 100,
  traced: [1],
  bounds: { 1: { Epochs: 16, Clients: 8, Sequences: 32 } },
  cluster: {
    options: ["--set", "Nodes=4", "--set", "Shards=4", "--set", "PartSize=1"],
    script: "put kept yes; load 40 2 keys=20 &; kill n2; join n4; start n2; leave n1; wait; get kept",
    bounds: { Epochs: 32, Clients: 8, Sequences: 32 },
    answers: /^n1 has left[\s\S]*^yes$/m,
  },
  bugs: plantedBugs,
};
