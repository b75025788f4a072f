// The protocol definition for `lockstep compare`, `lockstep simulate` and `lockstep cluster`.
import { asyncProcess } from "lockstep";

/** @type {import("lockstep").Protocol} */
export default { model: "../lock/lock.spec", processes: { Server: asyncProcess("./server.mjs") } };
