// Accepts a search that stops at its limit.
import { Server } from "./lock.mjs";

export default { model: "lock.spec", processes: { Server }, maxStates: 60, partial: true };
