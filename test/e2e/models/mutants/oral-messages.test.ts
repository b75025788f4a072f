/** Oral messages, without one of the rules that generals need who make all calls at once. */
import { mutants } from "./mutants.ts";

mutants("models/oral-messages.spec", [
  { what: "anybody may speak in any call", edits: [[" ∧ sender = commanderOf(msg.call)", ""]], breaks: "IC2" },
  { what: "a restart forgets what was heard", edits: [["durable heardAttack", "volatile heardAttack"]], breaks: "IC2" },
]);
