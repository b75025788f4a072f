/** Mutants of the oral messages model, each without a rule that concurrent calls need. */
import { mutants } from "./mutants.ts";

mutants("models/oral-messages.spec", [
  {
    what: "any general may send the order of any call",
    edits: [[" ∧ sender = commanderOf(msg.call)", ""]],
    breaks: "IC2",
  },
  {
    what: "a restart loses the received orders",
    edits: [["durable heardAttack", "volatile heardAttack"]],
    breaks: "IC2",
  },
]);
