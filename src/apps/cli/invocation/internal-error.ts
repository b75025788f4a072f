/** Reports a bug in Lockstep itself, with a stack trace only if `LOCKSTEP_DEBUG` is set. */

import { runtimeAdvice, unsupportedRuntime } from "../../../base/source/index.ts";
import { errorMessage } from "../../../base/support/index.ts";
import { DisagreementError } from "../../../checker/driver/index.ts";
import type { Host } from "../../../host/host.ts";

/** `subject` names the configuration, if the command goes on with others. */
export function printInternalError(error: unknown, { command, errors, environment }: Host, subject?: string): void {
  const isDisagreement = error instanceof DisagreementError;
  const message = isDisagreement ? error.message : errorMessage(error).split("\n")[0];
  errors.write(`${command}: internal error: ${subject ? `in ${subject}, ` : ""}${message}\n`);
  const runtime = unsupportedRuntime();
  errors.write(
    runtime
      ? `This is not a verdict on your model. ${runtime} is not supported: ${runtimeAdvice}.\n`
      : "This is a bug in Lockstep, not a verdict on your model. Please report it with the model that caused it.\n",
  );
  if (environment.LOCKSTEP_DEBUG && error instanceof Error) errors.write(`${error.stack}\n`);
  else if (!isDisagreement) errors.write("Set LOCKSTEP_DEBUG=1 to print a stack trace.\n");
}
