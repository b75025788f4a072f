/** Runs `lockstep`, and returns the message of its error, which contains the counterexample report. */
import { lockstep, type Options, type Processes } from "../../../../src/index.ts";

export const failureOf = async (model: string, processes: Processes, options?: Options): Promise<string> =>
  lockstep(model, processes, options).then(
    () => "nothing was found",
    ({ message }: Error) => message,
  );
