// The names of the model Saga (models/saga.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Coordinator {
  readonly name: `saga${number}`;
  readonly state: {
    readonly status: "Running" | "Compensating" | "Committed" | "Aborted";
    readonly begun: number;
    readonly ended: number;
  };
  readonly disk: Pick<Coordinator["state"], "status" | "begun" | "ended">;
  readonly inputs:
    | { readonly type: "Executed" | "Refuse" | "Undone"; readonly from: Service["name"] }
    | {
        readonly type: "beginTransaction" | "retry" | "endSaga" | "abortSaga" | "compensate" | "endCompensation";
        readonly from: string;
      };
  readonly sends: { readonly type: "Execute" | "Compensate"; readonly to: OneOrMany<Service["name"]> };
  readonly actions:
    | "beginTransaction"
    | "retry"
    | "on Executed"
    | "endSaga"
    | "on Refuse"
    | "abortSaga"
    | "compensate"
    | "on Undone"
    | "endCompensation";
  readonly nodes: {
    readonly Coordinator: readonly Coordinator["name"][];
    readonly Service: readonly Service["name"][];
  };
}

export interface Service {
  readonly name: `t${number}`;
  readonly state: {
    readonly outcome: { readonly [key in Coordinator["name"]]?: "Unknown" | "Done" | "Refused" | "Compensated" };
    readonly free: number;
  };
  readonly disk: Pick<Service["state"], "outcome" | "free">;
  readonly inputs: { readonly type: "Execute" | "Compensate"; readonly from: Coordinator["name"] };
  readonly sends: { readonly type: "Executed" | "Refuse" | "Undone"; readonly to: OneOrMany<Coordinator["name"]> };
  readonly actions: "on Execute" | "on Compensate";
  readonly nodes: {
    readonly Coordinator: readonly Coordinator["name"][];
    readonly Service: readonly Service["name"][];
  };
}

/** For `lockstep(Saga, { … })`, and as the `model` of a protocol. */
export const Saga: Model<{ Coordinator: Coordinator; Service: Service }> = { file: "models/saga.spec" };
