/** The state space of a model: as a graph, folded, and step by step. */
export type * from "./data.ts";
