// The protocol definition for `check compare`, `check simulate` and `check cluster`.
import { asyncProcess } from "lockstep";

/** @type {import("lockstep").Protocol} */
export default { model: "../lock/lock.spec", processes: { Server: asyncProcess("./server.mjs") } };
