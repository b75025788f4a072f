/** The plan of `check`, which every entry point only presents. It does no I/O, so that it runs in a browser too. */
export type { CheckObserver, CheckRunner, UnmutatedCheck } from "./hooks.ts";
export { runCheck, warningsOfCheck } from "./plan.ts";
export {
  type CheckSelection,
  checkOfSkipped,
  checkOfTypes,
  deepOmissions,
  selectChecks,
  type WellTyped,
} from "./selection.ts";
export { type CheckSettings, checksAll, defaultCheckSettings, jobRequest, memberRequest } from "./settings.ts";
