// The names of the model MultiPrimary (models/multi-primary.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Primary {
  readonly name: `p${number}`;
  readonly state: {
    readonly log: readonly { readonly time: number; readonly origin: Primary["name"] }[];
    readonly vector: { readonly [key in Primary["name"]]?: number };
  };
  readonly disk: Pick<Primary["state"], "log" | "vector">;
  readonly inputs:
    | {
        readonly type: "Pull";
        readonly from: Primary["name"];
        readonly vector: { readonly [key in Primary["name"]]?: number };
      }
    | {
        readonly type: "News";
        readonly from: Primary["name"];
        readonly writes: readonly { readonly time: number; readonly origin: Primary["name"] }[];
        readonly vector: { readonly [key in Primary["name"]]?: number };
      }
    | { readonly type: "write"; readonly from: string }
    | { readonly type: "pull"; readonly from: string; readonly peer: Primary["name"] };
  readonly sends:
    | {
        readonly type: "Pull";
        readonly to: OneOrMany<Primary["name"]>;
        readonly vector: { readonly [key in Primary["name"]]?: number };
      }
    | {
        readonly type: "News";
        readonly to: OneOrMany<Primary["name"]>;
        readonly writes: readonly { readonly time: number; readonly origin: Primary["name"] }[];
        readonly vector: { readonly [key in Primary["name"]]?: number };
      };
  readonly actions: "write" | "pull" | "on Pull" | "on News";
  readonly nodes: { readonly Primary: readonly Primary["name"][] };
}

/** For `lockstep(MultiPrimary, { … })`, and as the `model` of a protocol. */
export const MultiPrimary: Model<{ Primary: Primary }> = { file: "models/multi-primary.spec" };
