/** What a test that fails shows: the message of the error, with the card in it. */
import { lockstep, type Options, type Processes } from "../../../../src/index.ts";

export const failureOf = async (model: string, processes: Processes, options?: Options): Promise<string> =>
  lockstep(model, processes, options).then(
    () => "nothing was found",
    ({ message }: Error) => message,
  );
