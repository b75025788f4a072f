// The names of the model PrimaryBackup (models/primary-backup.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Manager {
  readonly name: "manager";
  readonly state: {
    readonly config: {
      readonly version: number;
      readonly primary: Replica["name"];
      readonly backups: readonly Replica["name"][];
    };
  };
  readonly disk: Pick<Manager["state"], "config">;
  readonly inputs: {
    readonly type: "Propose";
    readonly from: Replica["name"];
    readonly config: {
      readonly version: number;
      readonly primary: Replica["name"];
      readonly backups: readonly Replica["name"][];
    };
  };
  readonly sends: {
    readonly type: "Install";
    readonly to: OneOrMany<Replica["name"]>;
    readonly config: {
      readonly version: number;
      readonly primary: Replica["name"];
      readonly backups: readonly Replica["name"][];
    };
  };
  readonly actions: "on Propose";
  readonly nodes: { readonly Manager: readonly [Manager["name"]]; readonly Replica: readonly Replica["name"][] };
}

export interface Replica<Request = unknown> {
  readonly name: `r${number}`;
  readonly state: {
    readonly config: {
      readonly version: number;
      readonly primary: Replica["name"];
      readonly backups: readonly Replica["name"][];
    };
    readonly proposal?: {
      readonly version: number;
      readonly primary: Replica["name"];
      readonly backups: readonly Replica["name"][];
    } | null;
    readonly prepared: readonly Request[];
    readonly committed: number;
    readonly reconciled: boolean;
    readonly inherited: number;
    readonly acked: { readonly [key in Replica["name"]]?: number };
  };
  readonly disk: Pick<
    Replica<Request>["state"],
    "config" | "proposal" | "prepared" | "committed" | "reconciled" | "inherited"
  >;
  readonly inputs:
    | {
        readonly type: "Prepare";
        readonly from: Replica["name"];
        readonly version: number;
        readonly serial: number;
        readonly request: Request;
      }
    | {
        readonly type: "Prepared" | "Commit" | "Fetch";
        readonly from: Replica["name"];
        readonly version: number;
        readonly serial: number;
      }
    | {
        readonly type: "Reconcile";
        readonly from: Replica["name"];
        readonly version: number;
        readonly requests: readonly Request[];
      }
    | {
        readonly type: "Install";
        readonly from: Manager["name"];
        readonly config: {
          readonly version: number;
          readonly primary: Replica["name"];
          readonly backups: readonly Replica["name"][];
        };
      }
    | { readonly type: "request"; readonly from: string; readonly request: Request }
    | { readonly type: "read" | "beacon"; readonly from: string }
    | { readonly type: "suspect"; readonly from: string; readonly peer: Replica["name"] };
  readonly sends:
    | {
        readonly type: "Prepare";
        readonly to: OneOrMany<Replica["name"]>;
        readonly version: number;
        readonly serial: number;
        readonly request: Request;
      }
    | {
        readonly type: "Prepared" | "Commit" | "Fetch";
        readonly to: OneOrMany<Replica["name"]>;
        readonly version: number;
        readonly serial: number;
      }
    | {
        readonly type: "Reconcile";
        readonly to: OneOrMany<Replica["name"]>;
        readonly version: number;
        readonly requests: readonly Request[];
      }
    | {
        readonly type: "Propose";
        readonly to: OneOrMany<Manager["name"]>;
        readonly config: {
          readonly version: number;
          readonly primary: Replica["name"];
          readonly backups: readonly Replica["name"][];
        };
      };
  readonly actions:
    | "request"
    | "on Prepare"
    | "on Prepared"
    | "read"
    | "on Commit"
    | "beacon"
    | "suspect"
    | "on Install"
    | "on Fetch"
    | "on Reconcile";
  readonly nodes: { readonly Manager: readonly [Manager["name"]]; readonly Replica: readonly Replica["name"][] };
}

/** For `lockstep(PrimaryBackup, { … })`, and as the `model` of a protocol. */
export const PrimaryBackup: Model<{ Manager: Manager; Replica: Replica<never> }> = {
  file: "models/primary-backup.spec",
};
