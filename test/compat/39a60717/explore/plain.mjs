// Systems without real servers, whose failures have the steps that format 3 added. Each has a bug.
import { createServer } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";

export const brokenResponse = {
  nodes: {
    server: () => void createServer((_, response) => response.end("x".repeat(5000))).listen(80),
    client: () => fetch("http://server/").then((response) => response.text(), String),
  },
  faults: { fail: 1 },
};

export const pausedNode = {
  stores: { db: new Map() },
  nodes: {
    holder: async ({ db }) => void (Date.now() < (await db.get("until") ?? Infinity) && (await db.set("owner", "holder"))),
    rival: async ({ db }) => void (await sleep(1000), await db.set("until", 0), await db.set("owner", "rival")),
  },
  faults: { pause: 1 },
  atEnd: ({ db }) => db.get("owner") === "rival",
};

const pay = async ({ db }) => void (await db.set("balance", (await db.get("balance")) - 10));
export const operations = { stores: { db: new Map([["balance", 20]]) }, operations: { pay } };
