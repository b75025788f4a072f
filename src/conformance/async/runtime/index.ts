/** Runs one unchanged async node deterministically: as an instance that takes inputs, and as a table of its transitions. */

export type { CallSite } from "../../lockstep/index.ts";
export { NodeError } from "./errors/node-error.ts";
export { errorSite } from "./errors/source-lines.ts";
export { epoch } from "./globals/readings.ts";
export { type DataKey, dataKeyOf, heapKeyOf, idleKeyOf } from "./idle-key.ts";
export { NodeInstance } from "./node-instance.ts";
export { NodeTable, type NodeView, type Transition } from "./node-table.ts";
export { OuterScope } from "./outer-scope.ts";
export { type Runtime, withRuntime } from "./runtime.ts";
export type { NodeEffect, NodeInput, NodeOptions, NodeState, PendingCall, StepResult } from "./step/steps.ts";
export { decode } from "./values/decode.ts";
export { describeArguments, describeValue } from "./values/describe.ts";
export { type Encoded, encode, encodeThrown } from "./values/encode.ts";
