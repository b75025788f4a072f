// The names of the model Paxos (models/paxos.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Proposer<Value = unknown> {
  readonly name: `p${number}`;
  readonly state: {
    readonly round: number;
    readonly phase: "Idle" | "Preparing" | "Accepting";
    readonly promises: readonly Acceptor["name"][];
    readonly highest?: { readonly number: number; readonly value: Value } | null;
  };
  readonly disk: Pick<Proposer<Value>["state"], "round">;
  readonly inputs:
    | {
        readonly type: "Promise";
        readonly from: Acceptor["name"];
        readonly number: number;
        readonly accepted: { readonly number: number; readonly value: Value } | null;
      }
    | { readonly type: "prepare" | "accept"; readonly from: string };
  readonly sends:
    | { readonly type: "Prepare"; readonly to: OneOrMany<Acceptor["name"]>; readonly number: number }
    | {
        readonly type: "Accept";
        readonly to: OneOrMany<Acceptor["name"]>;
        readonly number: number;
        readonly value: Value;
      };
  readonly actions: "prepare" | "on Promise" | "accept";
  readonly nodes: {
    readonly Proposer: readonly Proposer["name"][];
    readonly Acceptor: readonly Acceptor["name"][];
    readonly Learner: readonly Learner["name"][];
  };
}

export interface Acceptor<Value = unknown> {
  readonly name: `a${number}`;
  readonly state: {
    readonly promised: number;
    readonly accepted?: { readonly number: number; readonly value: Value } | null;
  };
  readonly disk: Pick<Acceptor<Value>["state"], "promised" | "accepted">;
  readonly inputs:
    | { readonly type: "Prepare"; readonly from: Proposer["name"]; readonly number: number }
    | { readonly type: "Accept"; readonly from: Proposer["name"]; readonly number: number; readonly value: Value };
  readonly sends:
    | {
        readonly type: "Promise";
        readonly to: OneOrMany<Proposer["name"]>;
        readonly number: number;
        readonly accepted?: { readonly number: number; readonly value: Value } | null;
      }
    | {
        readonly type: "Accepted";
        readonly to: OneOrMany<Learner["name"]>;
        readonly number: number;
        readonly value: Value;
      };
  readonly actions: "on Prepare" | "on Accept";
  readonly nodes: {
    readonly Proposer: readonly Proposer["name"][];
    readonly Acceptor: readonly Acceptor["name"][];
    readonly Learner: readonly Learner["name"][];
  };
}

export interface Learner<Value = unknown> {
  readonly name: `l${number}`;
  readonly state: {
    readonly decided?: Value | null;
  };
  readonly disk: Pick<Learner<Value>["state"], "decided">;
  readonly inputs: {
    readonly type: "Accepted";
    readonly from: Acceptor["name"];
    readonly number: number;
    readonly value: Value;
  };
  readonly sends: never;
  readonly actions: "on Accepted";
  readonly nodes: {
    readonly Proposer: readonly Proposer["name"][];
    readonly Acceptor: readonly Acceptor["name"][];
    readonly Learner: readonly Learner["name"][];
  };
}

/** For `lockstep(Paxos, { … })`, and as the `model` of a protocol. */
export const Paxos: Model<{ Proposer: Proposer<never>; Acceptor: Acceptor<never>; Learner: Learner<never> }> = {
  file: "models/paxos.spec",
};
