// The names of the model TwoPhase (models/two-phase-commit.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Coordinator {
  readonly name: "coordinator";
  readonly state: {
    readonly committed: boolean;
    readonly decision: "Open" | "Committed" | "Aborted";
    readonly prepared: readonly ResourceManager["name"][];
  };
  readonly disk: Pick<Coordinator["state"], "committed">;
  readonly inputs:
    | { readonly type: "Ready"; readonly from: ResourceManager["name"] }
    | { readonly type: "commit" | "abort"; readonly from: string };
  readonly sends: { readonly type: "Commit" | "Abort"; readonly to: OneOrMany<ResourceManager["name"]> };
  readonly actions: "on Ready" | "commit" | "abort";
  readonly nodes: {
    readonly Coordinator: readonly [Coordinator["name"]];
    readonly ResourceManager: readonly ResourceManager["name"][];
  };
}

export interface ResourceManager {
  readonly name: `r${number}`;
  readonly state: {
    readonly vote: "Working" | "Prepared" | "Committed" | "Aborted";
  };
  readonly disk: Pick<ResourceManager["state"], "vote">;
  readonly inputs:
    | { readonly type: "Commit" | "Abort"; readonly from: Coordinator["name"] }
    | { readonly type: "prepare" | "chooseToAbort"; readonly from: string };
  readonly sends: { readonly type: "Ready"; readonly to: OneOrMany<Coordinator["name"]> };
  readonly actions: "prepare" | "chooseToAbort" | "on Commit" | "on Abort";
  readonly nodes: {
    readonly Coordinator: readonly [Coordinator["name"]];
    readonly ResourceManager: readonly ResourceManager["name"][];
  };
}

/** For `lockstep(TwoPhase, { … })`, and as the `model` of a protocol. */
export const TwoPhase: Model<{ Coordinator: Coordinator; ResourceManager: ResourceManager }> = {
  file: "models/two-phase-commit.spec",
};
