/** The clock and the random source of a node that runs as an OS process. */
import { randomInt } from "node:crypto";
import type { Sources } from "../../protocol/runtime/index.ts";

const randomRange = 2 ** 47;

/** If the system clock is set back, the node's time stands still until the clock has caught up. */
export function systemSources(): Sources {
  let time = 0;
  return {
    now() {
      time = Math.max(time, Date.now());
      return time;
    },
    random: () => randomInt(randomRange) / randomRange,
  };
}
