/** Explores ordinary async code: the orders of calls, answers, timers, failures and crashes. */

export type { ExploredModel } from "./model/results.ts";
export type { ModuleTools, ScenarioSource } from "./modules/index.ts";
export type * from "./outcome/outcome.ts";
export { asWarning, withCommonAccepts, withRemarks } from "./outcome/remarks.ts";
export { headlineOf } from "./outcome/violations.ts";
export { type Settings, settingsOf } from "./scenario/options.ts";
export { exploreAsyncCode } from "./search/exploration.ts";
export { isMoreThanTime, withoutTimes } from "./stores/index.ts";
export { readSavedFailure } from "./trace/saved-failure.ts";
