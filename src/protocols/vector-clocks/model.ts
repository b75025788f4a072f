// The names of the model VectorClocks (models/vector-clocks.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Site {
  readonly name: `n${number}`;
  readonly state: {
    readonly clock: { readonly [key in Site["name"]]?: number };
    readonly version: { readonly [key in Site["name"]]?: number };
    readonly rival?: { readonly [key in Site["name"]]?: number } | null;
  };
  readonly disk: Pick<Site["state"], "clock" | "version" | "rival">;
  readonly inputs:
    | {
        readonly type: "Copy";
        readonly from: Site["name"];
        readonly clock: { readonly [key in Site["name"]]?: number };
        readonly version: { readonly [key in Site["name"]]?: number };
      }
    | { readonly type: "update" | "reconcile"; readonly from: string }
    | { readonly type: "send"; readonly from: string; readonly peer: Site["name"] };
  readonly sends: {
    readonly type: "Copy";
    readonly to: OneOrMany<Site["name"]>;
    readonly clock: { readonly [key in Site["name"]]?: number };
    readonly version: { readonly [key in Site["name"]]?: number };
  };
  readonly actions: "update" | "reconcile" | "send" | "on Copy";
  readonly nodes: { readonly Site: readonly Site["name"][] };
}

/** For `lockstep(VectorClocks, { … })`, and as the `model` of a protocol. */
export const VectorClocks: Model<{ Site: Site }> = { file: "models/vector-clocks.spec" };
