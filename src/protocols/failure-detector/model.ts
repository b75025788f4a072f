// The names of the model FailureDetector (models/failure-detector.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Node {
  readonly name: `n${number}`;
  readonly state: {
    readonly epoch: number;
    readonly suspects: readonly Node["name"][];
    readonly timeout: { readonly [key in Node["name"]]?: number };
    readonly silence: { readonly [key in Node["name"]]?: number };
    readonly epochs: { readonly [key in Node["name"]]?: number };
  };
  readonly disk: Pick<Node["state"], "epoch">;
  readonly inputs:
    | { readonly type: "Heartbeat"; readonly from: Node["name"]; readonly epoch: number }
    | { readonly type: "beat"; readonly from: string };
  readonly sends: { readonly type: "Heartbeat"; readonly to: OneOrMany<Node["name"]>; readonly epoch: number };
  readonly actions: "beat" | "on Heartbeat";
  readonly nodes: { readonly Node: readonly Node["name"][] };
}

/** For `lockstep(FailureDetector, { … })`, and as the `model` of a protocol. */
export const FailureDetector: Model<{ Node: Node }> = { file: "models/failure-detector.spec" };
