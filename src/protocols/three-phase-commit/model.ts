// The names of the model ThreePhase (models/three-phase-commit.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Site {
  readonly name: `s${number}`;
  readonly state: {
    readonly phase: "Initial" | "Waiting" | "Prepared" | "Committed" | "Aborted";
    readonly coordinator: Site["name"];
    readonly operational: readonly Site["name"][];
    readonly answers: readonly Site["name"][];
    readonly recovering: boolean;
  };
  readonly disk: Pick<Site["state"], "phase" | "coordinator" | "recovering">;
  readonly inputs:
    | { readonly type: "Transaction" | "Prepare" | "Ack" | "Aligned" | "Recovered"; readonly from: Site["name"] }
    | { readonly type: "Vote"; readonly from: Site["name"]; readonly yes: boolean }
    | { readonly type: "Decision"; readonly from: Site["name"]; readonly commit: boolean }
    | {
        readonly type: "Align";
        readonly from: Site["name"];
        readonly phase: "Initial" | "Waiting" | "Prepared" | "Committed" | "Aborted";
      }
    | { readonly type: "begin" | "prepare" | "abort" | "commit" | "takeOver" | "terminate"; readonly from: string }
    | { readonly type: "notice"; readonly from: string; readonly site: Site["name"] };
  readonly sends:
    | {
        readonly type: "Transaction" | "Prepare" | "Ack" | "Aligned" | "Recovered";
        readonly to: OneOrMany<Site["name"]>;
      }
    | { readonly type: "Vote"; readonly to: OneOrMany<Site["name"]>; readonly yes: boolean }
    | { readonly type: "Decision"; readonly to: OneOrMany<Site["name"]>; readonly commit: boolean }
    | {
        readonly type: "Align";
        readonly to: OneOrMany<Site["name"]>;
        readonly phase: "Initial" | "Waiting" | "Prepared" | "Committed" | "Aborted";
      };
  readonly actions:
    | "begin"
    | "on Transaction"
    | "on Vote"
    | "prepare"
    | "abort"
    | "on Prepare"
    | "on Ack"
    | "commit"
    | "on Decision"
    | "notice"
    | "on Recovered"
    | "takeOver"
    | "on Align"
    | "on Aligned"
    | "terminate";
  readonly nodes: { readonly Site: readonly Site["name"][] };
}

/** For `lockstep(ThreePhase, { … })`, and as the `model` of a protocol. */
export const ThreePhase: Model<{ Site: Site }> = { file: "models/three-phase-commit.spec" };
