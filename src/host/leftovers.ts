/** Keeps the timers and sockets that a real system leaves behind from holding up or crashing a command. */
import { errorMessage } from "../base/support/index.ts";
import { exitCodes, printable } from "../output/report/index.ts";
import { exitAfterVerdict } from "./deadline.ts";

export function containLeftovers(): void {
  exitAfterVerdict();
  let hasFailed = false;
  process.on("uncaughtException", (error) => {
    // During the runs, their own listener reports the error.
    if (hasFailed || process.listenerCount("uncaughtException") > 1) return;
    hasFailed = true;
    process.stderr.write(`Outside its runs, the system left an error unhandled: ${printable(errorMessage(error))}\n`);
    process.once("exit", () => {
      process.exitCode ||= exitCodes.safety;
    });
  });
}
