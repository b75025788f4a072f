import type { Mapping } from "lockstep";

export const mapping: Mapping = {
  read({ msg, order: key, time, cents }) {
    if (msg === "order created") return { key, time, action: "create", args: { cents } };
    if (msg === "payment captured") return { key, time, action: "pay", args: { cents } };
    if (msg === "order shipped") return { key, time, action: "ship" };
    return undefined;
  },
  lag: 100,
};
