/** The library's `check`, for tests that inspect its result whether or not the run passes. */
import { check } from "../src/index.ts";
import { resultOf } from "./outcome.ts";

/** Rejects only if there is no result. A relative path is resolved against the working directory. */
export const checkResult: typeof check = (model, options) => resultOf(check(model, options));
