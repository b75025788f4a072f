/** The exit codes, for the commands. */
export { codeOfLimit, type ExitCode, exitCodes, worst } from "../../report/index.ts";
