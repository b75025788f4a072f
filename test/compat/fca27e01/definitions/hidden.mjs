// Does not expose the model's variable.
import { Server } from "./lock.mjs";

export default { model: "lock.spec", processes: { Server: { recover: Server.recover, step: Server.step, uncompared: ["holder"] } } };
