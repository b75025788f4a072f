// Takes only some of the model's steps: a client never releases the lock.
import { Server } from "./lock.mjs";

const become = (phase) => ({ state: { phase }, store: { phase } });
const Client = {
  recover: (disk) => ({ phase: "Idle", ...disk }),
  step({ phase }, { type }) {
    if (type === "ask" && phase === "Idle") return { ...become("Waiting"), send: { type: "Request", to: "server" } };
    if (type === "Grant") return become("Holding");
    if (type === "Refuse") return become("Idle");
  },
};
export default { model: "lock.spec", processes: { Server, Client } };
