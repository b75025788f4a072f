// The names of the model MultiPaxosService (models/multi-paxos-service.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Server<Command = unknown> {
  readonly name: `p${number}`;
  readonly state: {
    readonly round: number;
    readonly log: { readonly [key in number]?: "NoOp" | { readonly Do: readonly [Command] } | null };
    readonly phase: "Idle" | "Preparing" | "Leading";
    readonly promises: readonly Acceptor["name"][];
    readonly highest: {
      readonly [key in number]?: {
        readonly number: number;
        readonly value: "NoOp" | { readonly Do: readonly [Command] };
      } | null;
    };
    readonly next: number;
  };
  readonly disk: Pick<Server<Command>["state"], "round" | "log">;
  readonly inputs:
    | {
        readonly type: "Promise";
        readonly from: Acceptor["name"];
        readonly number: number;
        readonly accepted: {
          readonly [key in number]?: {
            readonly number: number;
            readonly value: "NoOp" | { readonly Do: readonly [Command] };
          } | null;
        };
      }
    | {
        readonly type: "Accepted";
        readonly from: Acceptor["name"];
        readonly number: number;
        readonly slot: number;
        readonly value: "NoOp" | { readonly Do: readonly [Command] };
      }
    | { readonly type: "Heartbeat"; readonly from: Server["name"]; readonly number: number; readonly known: number }
    | { readonly type: "Learn"; readonly from: Server["name"]; readonly first: number }
    | {
        readonly type: "Chosen";
        readonly from: Server["name"];
        readonly slot: number;
        readonly value: "NoOp" | { readonly Do: readonly [Command] };
      }
    | { readonly type: "prepare"; readonly from: string; readonly skipped: number }
    | { readonly type: "propose"; readonly from: string; readonly command: Command }
    | { readonly type: "heartbeat" | "lead"; readonly from: string };
  readonly sends:
    | {
        readonly type: "Prepare";
        readonly to: OneOrMany<Acceptor["name"]>;
        readonly number: number;
        readonly first: number;
      }
    | {
        readonly type: "Accept";
        readonly to: OneOrMany<Acceptor["name"]>;
        readonly number: number;
        readonly slot: number;
        readonly value: "NoOp" | { readonly Do: readonly [Command] };
      }
    | {
        readonly type: "Heartbeat";
        readonly to: OneOrMany<Server["name"]>;
        readonly number: number;
        readonly known: number;
      }
    | { readonly type: "Learn"; readonly to: OneOrMany<Server["name"]>; readonly first: number }
    | {
        readonly type: "Chosen";
        readonly to: OneOrMany<Server["name"]>;
        readonly slot: number;
        readonly value: "NoOp" | { readonly Do: readonly [Command] };
      };
  readonly actions:
    | "prepare"
    | "propose"
    | "heartbeat"
    | "on Heartbeat"
    | "on Learn"
    | "on Chosen"
    | "on Promise"
    | "lead"
    | "on Accepted";
  readonly nodes: { readonly Server: readonly Server["name"][]; readonly Acceptor: readonly Acceptor["name"][] };
}

export interface Acceptor<Command = unknown> {
  readonly name: `a${number}`;
  readonly state: {
    readonly promised: number;
    readonly accepted: {
      readonly [key in number]?: {
        readonly number: number;
        readonly value: "NoOp" | { readonly Do: readonly [Command] };
      } | null;
    };
  };
  readonly disk: Pick<Acceptor<Command>["state"], "promised" | "accepted">;
  readonly inputs:
    | { readonly type: "Prepare"; readonly from: Server["name"]; readonly number: number; readonly first: number }
    | {
        readonly type: "Accept";
        readonly from: Server["name"];
        readonly number: number;
        readonly slot: number;
        readonly value: "NoOp" | { readonly Do: readonly [Command] };
      };
  readonly sends:
    | {
        readonly type: "Promise";
        readonly to: OneOrMany<Server["name"]>;
        readonly number: number;
        readonly accepted: {
          readonly [key in number]?: {
            readonly number: number;
            readonly value: "NoOp" | { readonly Do: readonly [Command] };
          } | null;
        };
      }
    | {
        readonly type: "Accepted";
        readonly to: OneOrMany<Server["name"]>;
        readonly number: number;
        readonly slot: number;
        readonly value: "NoOp" | { readonly Do: readonly [Command] };
      };
  readonly actions: "on Prepare" | "on Accept";
  readonly nodes: { readonly Server: readonly Server["name"][]; readonly Acceptor: readonly Acceptor["name"][] };
}

/** For `lockstep(MultiPaxosService, { … })`, and as the `model` of a protocol. */
export const MultiPaxosService: Model<{ Server: Server<never>; Acceptor: Acceptor<never> }> = {
  file: "models/multi-paxos-service.spec",
};
