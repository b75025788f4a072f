// The names of the model ChainReplication (models/chain-replication.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Master {
  readonly name: "master";
  readonly state: {
    readonly epoch: number;
    readonly chain: readonly Server["name"][];
    readonly extending: boolean;
    readonly incarnations: { readonly [key in Server["name"]]?: number };
  };
  readonly disk: Pick<Master["state"], "epoch" | "chain" | "extending" | "incarnations">;
  readonly inputs:
    | { readonly type: "Join"; readonly from: Server["name"]; readonly incarnation: number }
    | { readonly type: "Copied"; readonly from: Server["name"]; readonly epoch: number }
    | { readonly type: "notice"; readonly from: string; readonly server: Server["name"] };
  readonly sends: {
    readonly type: "Configure";
    readonly to: OneOrMany<Server["name"]>;
    readonly epoch: number;
    readonly chain: readonly Server["name"][];
    readonly extending: boolean;
    readonly incarnation: number;
  };
  readonly actions: "notice" | "on Join" | "on Copied";
  readonly nodes: { readonly Master: readonly [Master["name"]]; readonly Server: readonly Server["name"][] };
}

export interface Server<Update = unknown> {
  readonly name: `s${number}`;
  readonly state: {
    readonly hist: readonly Update[];
    readonly acked: number;
    readonly incarnation: number;
    readonly epoch: number;
    readonly chain: readonly Server["name"][];
    readonly phase: "Outside" | "Copying" | "Serving";
  };
  readonly disk: Pick<Server<Update>["state"], "hist" | "acked" | "incarnation">;
  readonly inputs:
    | {
        readonly type: "Forward";
        readonly from: Server["name"];
        readonly epoch: number;
        readonly number: number;
        readonly update: Update;
      }
    | { readonly type: "Ack"; readonly from: Server["name"]; readonly epoch: number; readonly number: number }
    | { readonly type: "Copy"; readonly from: Server["name"]; readonly epoch: number; readonly hist: readonly Update[] }
    | {
        readonly type: "Configure";
        readonly from: Master["name"];
        readonly epoch: number;
        readonly chain: readonly Server["name"][];
        readonly extending: boolean;
        readonly incarnation: number;
      }
    | { readonly type: "update"; readonly from: string; readonly update: Update }
    | { readonly type: "query" | "join"; readonly from: string };
  readonly sends:
    | {
        readonly type: "Forward";
        readonly to: OneOrMany<Server["name"]>;
        readonly epoch: number;
        readonly number: number;
        readonly update: Update;
      }
    | { readonly type: "Ack"; readonly to: OneOrMany<Server["name"]>; readonly epoch: number; readonly number: number }
    | {
        readonly type: "Copy";
        readonly to: OneOrMany<Server["name"]>;
        readonly epoch: number;
        readonly hist: readonly Update[];
      }
    | { readonly type: "Join"; readonly to: OneOrMany<Master["name"]>; readonly incarnation: number }
    | { readonly type: "Copied"; readonly to: OneOrMany<Master["name"]>; readonly epoch: number };
  readonly actions: "update" | "on Forward" | "on Ack" | "query" | "on Configure" | "on Copy" | "join";
  readonly nodes: { readonly Master: readonly [Master["name"]]; readonly Server: readonly Server["name"][] };
}

/** For `lockstep(ChainReplication, { … })`, and as the `model` of a protocol. */
export const ChainReplication: Model<{ Master: Master; Server: Server<never> }> = {
  file: "models/chain-replication.spec",
};
