/** Records the environment variables of a library call, so that its result and its error mask them. */
import { realmOf } from "../explore/runtime/index.ts";
import { recordingVariables } from "../host/environment-watch.ts";

/** `given` are the arguments that hold the user's code, and so lead to the `process` that it sees. */
export const recordingCall = <T>(given: readonly unknown[], work: () => Promise<T>): Promise<T> =>
  recordingVariables(work, { sandboxes: given.flatMap((one) => realmOf(Object(one)).process ?? []) });
