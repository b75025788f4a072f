/** Whether what a system did is a behaviour of a model, or of an object: traces, histories, code. */
export * from "./histories/index.ts";
export * from "./histories/objects/index.ts";
export * from "./input/index.ts";
export * from "./logs/index.ts";
export { variablesOf } from "./logs/model/reads.ts";
