/** Runs model checks: turns a file and a request into verdicts. */

export { type AxiomVerdict, axiomsOf, type CheckedAxiom, checkAxioms } from "./axioms.ts";
export { checkJob, type JobResult, limitsOfJobs, witnessesOf } from "./check-job.ts";
export { checkMembers } from "./check-members.ts";
export type { Expectation } from "./expectation.ts";
export { fromPlain, toPlain } from "./plain-states.ts";
export { profile } from "./profile.ts";
export { type JobRequest, plainSearch, symmetries } from "./request.ts";
export { type Family, isJob, type Job, type Lack, looksFor, onceEach, selectJobs } from "./selection.ts";
export type { Simulation } from "./simulate.ts";
export { limitOf, stopped } from "./stopped.ts";
export { Watch } from "./watch.ts";
export type { Done, ProgressDisplay, ProgressFigures, World } from "./world.ts";
