/** Explores ordinary async code: every order of calls, answers, timers, failures and crashes. */

export { exploreAsyncCode } from "./exploration.ts";
export type { ExploredModel } from "./model/results.ts";
export { sequencesProblem } from "./model/rules.ts";
export type { ModuleTools, ScenarioSource } from "./modules/index.ts";
export { type Settings, settingsOf } from "./options.ts";
export type * from "./outcome.ts";
export { readSavedFailure } from "./saved-failure.ts";
export { isMoreThanTime, withoutTimes } from "./stores/index.ts";
