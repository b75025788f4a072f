// The names of the model ConflictResolution (models/conflict-resolution.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Replica {
  readonly name: `n${number}`;
  readonly state: {
    readonly versions: readonly {
      readonly writer: Replica["name"];
      readonly time: number;
      readonly clock: { readonly [key in Replica["name"]]?: number };
    }[];
    readonly time: number;
    readonly clock: { readonly [key in Replica["name"]]?: number };
  };
  readonly disk: Pick<Replica["state"], "versions" | "time" | "clock">;
  readonly inputs:
    | {
        readonly type: "State";
        readonly from: Replica["name"];
        readonly versions: readonly {
          readonly writer: Replica["name"];
          readonly time: number;
          readonly clock: { readonly [key in Replica["name"]]?: number };
        }[];
        readonly time: number;
        readonly clock: { readonly [key in Replica["name"]]?: number };
      }
    | { readonly type: "write"; readonly from: string }
    | { readonly type: "send"; readonly from: string; readonly peer: Replica["name"] };
  readonly sends: {
    readonly type: "State";
    readonly to: OneOrMany<Replica["name"]>;
    readonly versions: readonly {
      readonly writer: Replica["name"];
      readonly time: number;
      readonly clock: { readonly [key in Replica["name"]]?: number };
    }[];
    readonly time: number;
    readonly clock: { readonly [key in Replica["name"]]?: number };
  };
  readonly actions: "write" | "send" | "on State";
  readonly nodes: { readonly Replica: readonly Replica["name"][] };
}

/** For `lockstep(ConflictResolution, { … })`, and as the `model` of a protocol. */
export const ConflictResolution: Model<{ Replica: Replica }> = { file: "models/conflict-resolution.spec" };
