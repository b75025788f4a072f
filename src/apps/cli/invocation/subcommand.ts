/**
 * The interface between `arguments.ts` and the subcommands. Each subcommand declares its operands to
 * commander and supplies the work to run, so `arguments.ts` needs only the list of subcommands.
 */
import type { Command } from "commander";
import type { ExitCode } from "../../../output/report/index.ts";
import type { CommandContext } from "./context.ts";

/** The work of one invocation, with its arguments bound. */
export type Work = (context: CommandContext) => ExitCode | Promise<ExitCode>;

export interface Subcommand {
  /** Declares the operands on `command`, which has its flags from the option table. Its action must pass the work to `call` exactly once. */
  declare(command: Command, call: (work: Work) => void): void;
}
