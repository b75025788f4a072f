// The names of the model QuorumReplication (models/quorum-replication.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Replica<Value = unknown> {
  readonly name: `r${number}`;
  readonly state: {
    readonly copy: {
      readonly version: number;
      readonly writer: number;
      readonly round: number;
      readonly value: Value | null;
    };
  };
  readonly disk: Pick<Replica<Value>["state"], "copy">;
  readonly inputs:
    | { readonly type: "Query"; readonly from: Coordinator["name"]; readonly round: number }
    | {
        readonly type: "Store";
        readonly from: Coordinator["name"];
        readonly round: number;
        readonly copy: {
          readonly version: number;
          readonly writer: number;
          readonly round: number;
          readonly value: Value | null;
        };
      };
  readonly sends:
    | {
        readonly type: "Holds";
        readonly to: OneOrMany<Coordinator["name"]>;
        readonly round: number;
        readonly copy: {
          readonly version: number;
          readonly writer: number;
          readonly round: number;
          readonly value: Value | null;
        };
      }
    | { readonly type: "Stored"; readonly to: OneOrMany<Coordinator["name"]>; readonly round: number };
  readonly actions: "on Query" | "on Store";
  readonly nodes: {
    readonly Replica: readonly Replica["name"][];
    readonly Coordinator: readonly Coordinator["name"][];
  };
}

export interface Coordinator<Value = unknown> {
  readonly name: `c${number}`;
  readonly state: {
    readonly round: number;
    readonly phase: "Idle" | "Querying" | "Storing";
    readonly writing?: Value | null;
    readonly chosen: {
      readonly version: number;
      readonly writer: number;
      readonly round: number;
      readonly value: Value | null;
    };
    readonly heard: readonly Replica["name"][];
    readonly newest: {
      readonly version: number;
      readonly writer: number;
      readonly round: number;
      readonly value: Value | null;
    };
    readonly holders: readonly Replica["name"][];
  };
  readonly disk: Pick<Coordinator<Value>["state"], "round" | "phase" | "writing" | "chosen">;
  readonly inputs:
    | {
        readonly type: "Holds";
        readonly from: Replica["name"];
        readonly round: number;
        readonly copy: {
          readonly version: number;
          readonly writer: number;
          readonly round: number;
          readonly value: Value | null;
        };
      }
    | { readonly type: "Stored"; readonly from: Replica["name"]; readonly round: number }
    | { readonly type: "read" | "answer" | "retry"; readonly from: string }
    | { readonly type: "write"; readonly from: string; readonly value: Value };
  readonly sends:
    | { readonly type: "Query"; readonly to: OneOrMany<Replica["name"]>; readonly round: number }
    | {
        readonly type: "Store";
        readonly to: OneOrMany<Replica["name"]>;
        readonly round: number;
        readonly copy: {
          readonly version: number;
          readonly writer: number;
          readonly round: number;
          readonly value: Value | null;
        };
      };
  readonly actions: "read" | "write" | "on Holds" | "on Stored" | "answer" | "retry";
  readonly nodes: {
    readonly Replica: readonly Replica["name"][];
    readonly Coordinator: readonly Coordinator["name"][];
  };
}

/** For `lockstep(QuorumReplication, { … })`, and as the `model` of a protocol. */
export const QuorumReplication: Model<{ Replica: Replica<never>; Coordinator: Coordinator<never> }> = {
  file: "models/quorum-replication.spec",
};
