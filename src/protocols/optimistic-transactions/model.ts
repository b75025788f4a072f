// The names of the model ShardedTransactions (models/sharded-transactions.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Coordinator<Page = unknown> {
  readonly name: `c${number}`;
  readonly state: {
    readonly attempt: number;
    readonly committed: { readonly [key in Store["name"]]?: number };
    readonly phase: "Idle" | "Reading" | "Validating";
    readonly wanted?: Page | null;
    readonly copies:
      | { readonly [name: string]: number | null }
      | { readonly "#map"?: readonly (readonly [Page, number | null])[] };
    readonly writes: readonly Page[];
    readonly awaited: readonly Store["name"][];
  };
  readonly disk: Pick<Coordinator<Page>["state"], "attempt" | "committed">;
  readonly inputs:
    | {
        readonly type: "Copy";
        readonly from: Store["name"];
        readonly attempt: number;
        readonly page: Page;
        readonly version: number;
      }
    | { readonly type: "Vote"; readonly from: Store["name"]; readonly attempt: number; readonly valid: boolean }
    | { readonly type: "begin" | "end" | "commit" | "abort"; readonly from: string }
    | { readonly type: "read"; readonly from: string; readonly page: Page };
  readonly sends:
    | { readonly type: "Read"; readonly to: OneOrMany<Store["name"]>; readonly attempt: number; readonly page: Page }
    | {
        readonly type: "Validate";
        readonly to: OneOrMany<Store["name"]>;
        readonly attempt: number;
        readonly copies:
          | { readonly [name: string]: number | null }
          | { readonly "#map"?: readonly (readonly [Page, number | null])[] };
        readonly writes: readonly Page[];
      }
    | {
        readonly type: "Decision";
        readonly to: OneOrMany<Store["name"]>;
        readonly attempt: number;
        readonly commit: boolean;
      };
  readonly actions: "begin" | "read" | "on Copy" | "end" | "on Vote" | "commit" | "abort";
  readonly nodes: { readonly Coordinator: readonly Coordinator["name"][]; readonly Store: readonly Store["name"][] };
}

export interface Store<Page = unknown> {
  readonly name: `s${number}`;
  readonly state: {
    readonly pages:
      | { readonly [name: string]: number | null }
      | { readonly "#map"?: readonly (readonly [Page, number | null])[] };
    readonly validated: { readonly [key in Coordinator["name"]]?: number };
    readonly active: {
      readonly [key in Coordinator["name"]]?: {
        readonly reads: readonly Page[];
        readonly writes: readonly Page[];
      } | null;
    };
  };
  readonly disk: Pick<Store<Page>["state"], "pages" | "validated" | "active">;
  readonly inputs:
    | { readonly type: "Read"; readonly from: Coordinator["name"]; readonly attempt: number; readonly page: Page }
    | {
        readonly type: "Validate";
        readonly from: Coordinator["name"];
        readonly attempt: number;
        readonly copies:
          | { readonly [name: string]: number | null }
          | { readonly "#map"?: readonly (readonly [Page, number | null])[] };
        readonly writes: readonly Page[];
      }
    | {
        readonly type: "Decision";
        readonly from: Coordinator["name"];
        readonly attempt: number;
        readonly commit: boolean;
      };
  readonly sends:
    | {
        readonly type: "Copy";
        readonly to: OneOrMany<Coordinator["name"]>;
        readonly attempt: number;
        readonly page: Page;
        readonly version: number;
      }
    | {
        readonly type: "Vote";
        readonly to: OneOrMany<Coordinator["name"]>;
        readonly attempt: number;
        readonly valid: boolean;
      };
  readonly actions: "on Read" | "on Validate" | "on Decision";
  readonly nodes: { readonly Coordinator: readonly Coordinator["name"][]; readonly Store: readonly Store["name"][] };
}

/** For `lockstep(ShardedTransactions, { … })`, and as the `model` of a protocol. */
export const ShardedTransactions: Model<{ Coordinator: Coordinator<never>; Store: Store<never> }> = {
  file: "models/sharded-transactions.spec",
};
