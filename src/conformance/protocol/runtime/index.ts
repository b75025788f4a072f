/**
 * The runtime shared by lock-step, simulation and clusters: the effects of a step, and a node that applies and logs
 * them.
 */

export { isRecord } from "../../../base/support/index.ts";
export { dataSize, sizeChange } from "./data-size.ts";
export { type FieldValue, fieldValuesOf, type Members } from "./field-values.ts";
export type { HeldMessage } from "./held-log.ts";
export { areListed } from "./held-messages.ts";
export * from "./live-node.ts";
export * from "./operations.ts";
export { pageOf } from "./pages.ts";
export { type PersistentMap, persistentMap } from "./persistent-map.ts";
export * from "./plain-data.ts";
export { type Projections, projectFields } from "./projections.ts";
export type * from "./reading-types.ts";
export * from "./readings.ts";
export { isSame } from "./same-data.ts";
export * from "./service-events.ts";
export { stateOfText, textOfState } from "./state-text.ts";
export * from "./step-parts.ts";
export * from "./trace-note.ts";
export * from "./trace-values.ts";
export * from "./waits.ts";
export * from "./workload-client.ts";
