// Has a bug: it does not read its disk.
import { Server } from "./lock.mjs";

export default { model: "lock.spec", processes: { Server: { ...Server, recover: () => ({ owner: null }) } } };
