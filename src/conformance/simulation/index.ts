/**
 * Deterministic simulation testing of protocol implementations, with virtual time, seeded randomness and fault
 * injection.
 */
export { memoryValues, operationText, type RunAccount, type RunRow, runRow, typedText } from "./account.ts";
export { type Campaign, type CampaignResult, runSeeds } from "./campaign.ts";
export type { Chronicle, Occurrence } from "./chronicle.ts";
export type { BrokenRule } from "./referee.ts";
export { maxRunSteps } from "./run.ts";
export { hasRules, type Models } from "./scene.ts";
export { endPrograms, type SimulatedFailure, type Simulator, simulatorOf } from "./simulator.ts";
