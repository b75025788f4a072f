/** Explores ordinary async code: every order of calls, answers, timers, failures and crashes. */

export type * from "./outcome.ts";
