// The same service without its mutex, which does not conform.
import { asyncProcess } from "lockstep";

/** @type {import("lockstep").Protocol} */
export default {
  model: "../lock/lock.spec",
  processes: { Server: asyncProcess("./server.mjs", { export: "racy" }) },
};
