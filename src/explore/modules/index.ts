/** Gives each instance of a node its own copies of modules. It is loaded on demand. */

export type { ModuleTools } from "./module-graph.ts";
export { type ModuleSettings, ModuleSystem } from "./module-system.ts";
export { ScenarioCopies, type ScenarioSource } from "./scenario-copies.ts";
