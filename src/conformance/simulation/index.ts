/**
 * Deterministic simulation testing of protocol implementations, with virtual time, seeded randomness and fault
 * injection.
 */
export { memoryValues, operationText, type RunExplanation, type RunRow, runRow, typedText } from "./account.ts";
export { type Campaign, type CampaignResult, runSeeds } from "./campaign.ts";
export type { EventLog, RunEvent } from "./chronicle.ts";
export type { RuleViolation } from "./referee.ts";
export { maxRunSteps } from "./run.ts";
export { hasRules, type Models } from "./scene.ts";
export { endPrograms, type SimulatedFailure, type Simulator, simulatorOf } from "./simulator.ts";
