/** Reports a model that overflows the call stack during a call of the library. */
import { isStackOverflow, takeDeepest, tooDeepError } from "../base/source/index.ts";
import { isPromise } from "../base/support/index.ts";
import { callerOf, callThrough, type LibraryFunction } from "./caller.ts";
import { diagnosticsError } from "./model-file.ts";

/** Wraps a function, synchronous or not. If no model is deep, an overflow comes from the user's code and passes through. */
export function refusingDeepModels<Called extends LibraryFunction>(called: Called): Called {
  const refuse = (error: unknown): never => {
    const deepest = isStackOverflow(error) && takeDeepest();
    throw deepest ? diagnosticsError(callerOf(refuse), [tooDeepError(deepest)]) : error;
  };
  const wrapper = (...given: never[]): unknown => {
    try {
      const result = callThrough(wrapper, called, given);
      return isPromise(result) ? result.catch(refuse) : result;
    } catch (error) {
      return refuse(error);
    }
  };
  return Object.defineProperty(wrapper, "name", { value: called.name }) as Called;
}
