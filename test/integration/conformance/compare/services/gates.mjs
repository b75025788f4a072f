/** Services for `gate.spec`, which do something more whenever the gate opens. */
import { spawnSync } from "node:child_process";

const gateThat = (makeListener) => ({
  start: () => ({ isOpen: false, onOpen: makeListener() }),
  async receive(gate, { type }) {
    if (type === "open" && !gate.isOpen) await gate.onOpen();
    if (type === "open" || type === "close") gate.isOpen = type === "open";
  },
  shows: ({ isOpen }) => ({ isOpen }),
});

const never = new Promise(() => {});

export const spawning = gateThat(() => () => spawnSync("true"));
export const spawningAtStart = gateThat(() => spawnSync("true"));
export const waiting = gateThat(() => () => never);
export const throwing = gateThat(() => () => Promise.reject(new Error("jammed")));

class Meter {
  #visits = 0;

  count() {
    return ++this.#visits;
  }
}

export const counting = gateThat(() => {
  const meter = new Meter();
  const log = [];
  return () => log.push(meter.count() > 0);
});
