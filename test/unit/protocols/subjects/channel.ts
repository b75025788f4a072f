/** Test settings for the channel. */
import { plantedBugs } from "../../../../src/protocols/channel/planted-bugs.ts";
import type { Subject } from "../subject.ts";

export const channel: Subject = {
  code: ["node.ts", "sender.ts", "receiver.ts", "routing.ts", "state.ts"],
  named: {
    small: 49,
    attacker: 817,
    loss: 383,
    reset: 345,
    crash: 1613,
    relay: 2682,
    ring: 1315,
    "ring-two-messages": 1918,
    "both-ways": 393,
  },
  searches: ["small", "loss", "reset"],
  seeds: 100,
  cluster: {
    script:
      "send n1 n3 hello; flush n1 n3; replay n1 n2; kill n2; start n2; send n1 n3 again; kill n3; kill n1; start n1; start n3; flush n1 n3; inbox n3",
    answers: /n2 rejects frame 1.*^n1: hello\nn1: again\n(?!n1: )/ms,
  },
  bugs: plantedBugs,
};
