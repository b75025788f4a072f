// The names of the model PnCounter (models/pn-counter.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Replica {
  readonly name: `n${number}`;
  readonly state: {
    readonly P: { readonly [key in Replica["name"]]?: number };
    readonly N: { readonly [key in Replica["name"]]?: number };
    readonly acked: { readonly [key in Replica["name"]]?: number };
  };
  readonly disk: Pick<Replica["state"], "P" | "N">;
  readonly inputs:
    | {
        readonly type: "State";
        readonly from: Replica["name"];
        readonly P: { readonly [key in Replica["name"]]?: number };
        readonly N: { readonly [key in Replica["name"]]?: number };
      }
    | { readonly type: "Ack"; readonly from: Replica["name"]; readonly version: number }
    | { readonly type: "increment" | "decrement"; readonly from: string; readonly amount: number }
    | { readonly type: "send"; readonly from: string; readonly peer: Replica["name"] };
  readonly sends:
    | {
        readonly type: "State";
        readonly to: OneOrMany<Replica["name"]>;
        readonly P: { readonly [key in Replica["name"]]?: number };
        readonly N: { readonly [key in Replica["name"]]?: number };
      }
    | { readonly type: "Ack"; readonly to: OneOrMany<Replica["name"]>; readonly version: number };
  readonly actions: "increment" | "decrement" | "send" | "on State" | "on Ack";
  readonly nodes: { readonly Replica: readonly Replica["name"][] };
}

/** For `lockstep(PnCounter, { … })`, and as the `model` of a protocol. */
export const PnCounter: Model<{ Replica: Replica }> = { file: "models/pn-counter.spec" };
