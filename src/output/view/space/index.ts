/** The state space of a model for the web UI: as a graph, as a chart of grouped states, and step by step. */

export type * from "./data.ts";
export { dotOf } from "./dot.ts";
export { ExploredGraph, maxNodes } from "./explored-graph.ts";
export { liveSpace } from "./live-space.ts";
export { Stepper } from "./stepper.ts";
