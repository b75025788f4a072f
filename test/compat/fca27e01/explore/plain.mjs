// Systems without real servers, whose failures have the steps that format 4 added. Each has a bug.
import { createServer } from "node:http";
import { text } from "node:stream/consumers";

const post = async (_, name) => (await fetch("http://app/", { method: "POST", body: name })).text();
export const slowWait = {
  nodes: {
    app() {
      let isTaken = false;
      createServer(async (request, response) => {
        const wasTaken = isTaken;
        await text(request);
        isTaken = true;
        response.end(String(wasTaken));
      }).listen(80);
    },
    ann: post,
    bob: post,
  },
  atEnd: ({ ann, bob }) => ann !== bob,
};

const lease = {
  end: 0,
  claim() {
    if (this.end >= Date.now()) return false;
    this.end = Date.now() + 30_000;
    return true;
  },
};
async function work({ lease, sent }, name) {
  if ((await lease.claim()) && (await sent.keys()).length === 0) await sent.add(name);
}
const job = (stores, name) => void setTimeout(() => work(stores, name), 1000);
const leased = { stores: { lease, sent: new Set() }, nodes: { a: job, b: job }, always: ({ sent }) => sent.size <= 1 };
export const lateLease = { ...leased, faults: { late: 1 } };
export const pausedLease = { ...leased, faults: { pause: 1 } };
