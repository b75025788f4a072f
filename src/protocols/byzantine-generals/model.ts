// The names of the model OralMessages (models/oral-messages.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface General {
  readonly name: `g${number}`;
  readonly state: {
    readonly round: number;
    readonly heard: readonly (readonly General["name"][])[];
    readonly heardAttack: readonly (readonly General["name"][])[];
    readonly usesAttack: readonly (readonly General["name"][])[];
    readonly decision?: "Retreat" | "Attack" | null;
  };
  readonly disk: Pick<General["state"], "round" | "heard" | "heardAttack" | "decision">;
  readonly inputs:
    | {
        readonly type: "Oral";
        readonly from: General["name"];
        readonly call: readonly General["name"][];
        readonly order: "Retreat" | "Attack";
      }
    | { readonly type: "Listening"; readonly from: General["name"] }
    | { readonly type: "begin"; readonly from: string; readonly order: "Retreat" | "Attack" }
    | { readonly type: "endRound" | "decide"; readonly from: string };
  readonly sends:
    | {
        readonly type: "Oral";
        readonly to: OneOrMany<General["name"]>;
        readonly call: readonly General["name"][];
        readonly order: "Retreat" | "Attack";
      }
    | { readonly type: "Listening"; readonly to: OneOrMany<General["name"]> };
  readonly actions: "begin" | "on Oral" | "endRound" | "decide";
  readonly nodes: { readonly General: readonly General["name"][] };
}

/** For `lockstep(OralMessages, { … })`, and as the `model` of a protocol. */
export const OralMessages: Model<{ General: General }> = { file: "models/oral-messages.spec" };
