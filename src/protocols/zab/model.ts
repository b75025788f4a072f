// The names of the model Zab (models/zab.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Server<Value = unknown> {
  readonly name: `s${number}`;
  readonly state: {
    readonly acceptedEpoch: number;
    readonly currentEpoch: number;
    readonly history: readonly {
      readonly epoch: number;
      readonly counter: number;
      readonly primary: Server["name"];
      readonly value: Value;
    }[];
    readonly phase: "Election" | "Discovery" | "Synchronization" | "Broadcast";
    readonly leader?: Server["name"] | null;
    readonly delivered: number;
    readonly heard: readonly Server["name"][];
    readonly highestEpoch: number;
    readonly promised: readonly Server["name"][];
    readonly bestEpoch: number;
    readonly bestHistory: readonly {
      readonly epoch: number;
      readonly counter: number;
      readonly primary: Server["name"];
      readonly value: Value;
    }[];
    readonly synced: readonly Server["name"][];
    readonly acked: { readonly [key in Server["name"]]?: number };
    readonly committed: number;
  };
  readonly disk: Pick<Server<Value>["state"], "acceptedEpoch" | "currentEpoch" | "history">;
  readonly inputs:
    | { readonly type: "CEpoch" | "NewEpoch"; readonly from: Server["name"]; readonly epoch: number }
    | {
        readonly type: "AckEpoch";
        readonly from: Server["name"];
        readonly epoch: number;
        readonly currentEpoch: number;
        readonly history: readonly {
          readonly epoch: number;
          readonly counter: number;
          readonly primary: Server["name"];
          readonly value: Value;
        }[];
      }
    | {
        readonly type: "NewLeader";
        readonly from: Server["name"];
        readonly epoch: number;
        readonly history: readonly {
          readonly epoch: number;
          readonly counter: number;
          readonly primary: Server["name"];
          readonly value: Value;
        }[];
      }
    | {
        readonly type: "AckLeader" | "Ack" | "Commit";
        readonly from: Server["name"];
        readonly epoch: number;
        readonly upTo: number;
      }
    | {
        readonly type: "Propose";
        readonly from: Server["name"];
        readonly epoch: number;
        readonly transaction: {
          readonly epoch: number;
          readonly counter: number;
          readonly primary: Server["name"];
          readonly value: Value;
        };
      }
    | {
        readonly type: "Ping";
        readonly from: Server["name"];
        readonly epoch: number;
        readonly proposed: number;
        readonly committed: number;
      }
    | { readonly type: "follow"; readonly from: string; readonly other: Server["name"] }
    | { readonly type: "lead" | "giveUp" | "heartbeat"; readonly from: string }
    | { readonly type: "propose"; readonly from: string; readonly value: Value };
  readonly sends:
    | { readonly type: "CEpoch" | "NewEpoch"; readonly to: OneOrMany<Server["name"]>; readonly epoch: number }
    | {
        readonly type: "AckEpoch";
        readonly to: OneOrMany<Server["name"]>;
        readonly epoch: number;
        readonly currentEpoch: number;
        readonly history: readonly {
          readonly epoch: number;
          readonly counter: number;
          readonly primary: Server["name"];
          readonly value: Value;
        }[];
      }
    | {
        readonly type: "NewLeader";
        readonly to: OneOrMany<Server["name"]>;
        readonly epoch: number;
        readonly history: readonly {
          readonly epoch: number;
          readonly counter: number;
          readonly primary: Server["name"];
          readonly value: Value;
        }[];
      }
    | {
        readonly type: "AckLeader" | "Ack" | "Commit";
        readonly to: OneOrMany<Server["name"]>;
        readonly epoch: number;
        readonly upTo: number;
      }
    | {
        readonly type: "Propose";
        readonly to: OneOrMany<Server["name"]>;
        readonly epoch: number;
        readonly transaction: {
          readonly epoch: number;
          readonly counter: number;
          readonly primary: Server["name"];
          readonly value: Value;
        };
      }
    | {
        readonly type: "Ping";
        readonly to: OneOrMany<Server["name"]>;
        readonly epoch: number;
        readonly proposed: number;
        readonly committed: number;
      };
  readonly actions:
    | "follow"
    | "lead"
    | "giveUp"
    | "heartbeat"
    | "on Ping"
    | "on CEpoch"
    | "on NewEpoch"
    | "on AckEpoch"
    | "on NewLeader"
    | "on AckLeader"
    | "propose"
    | "on Propose"
    | "on Ack"
    | "on Commit";
  readonly nodes: { readonly Server: readonly Server["name"][] };
}

/** For `lockstep(Zab, { … })`, and as the `model` of a protocol. */
export const Zab: Model<{ Server: Server<never> }> = { file: "models/zab.spec" };
