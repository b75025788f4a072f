/**
 * `compare ./my-lock`, `compare lock.spec --run Server="python3 server.py"`: checks code against a model in every
 * reachable product state, and reports the first step of the code that the model does not allow. The subcommand is also
 * named `lockstep`. The exit code reflects the verdict.
 */
import { Option } from "commander";
import { uncomparedOption } from "../invocation/load-code.ts";
import { addPictureOptions, type PictureRequest, withPictures } from "../invocation/pictures.ts";
import { addReportOptions } from "../invocation/reports.ts";
import { atLeast, collect, memoryOption, queueOption, type Subcommand } from "../invocation/subcommand.ts";
import { compareDefinition } from "./compare-definition.ts";
import type { LockstepRequest } from "./compare-request.ts";
import { addLegacyOptions } from "./legacy-compare.ts";

export const lockstep: Subcommand = {
  declare(command, call) {
    const offered = command
      .description("Check code against a model, exhaustively and in lock-step")
      .argument(
        "<protocol>",
        "folder that defines the protocol, the name of a bundled protocol, or a model file with --run",
      )
      .option(
        "-r, --run <process=command>",
        "run an external program as the implementation of this process type (repeatable)",
        collect,
        [],
      )
      .addOption(uncomparedOption())
      .option(
        "--search <name>",
        "run only this named search of the protocol (repeatable; default: all, unless --config, --set, --fault or --model asks for a single search)",
        collect,
        [],
      )
      .option("--model <file>", "check against this model instead of the protocol's own")
      .option("-c, --config <name>", "use the bounds of this configuration")
      .option("-s, --set <parameter=value>", "override a parameter (repeatable)", collect, [])
      .option("-f, --fault <fault.setting=value>", "override a fault budget (repeatable)", collect, [])
      .option(
        "--max-pairs <n>",
        "maximum number of product states in each search (pairs of a code state and a model state)",
        atLeast(1, true),
      )
      .option("--max-time <seconds>", "time limit in seconds, for all searches together", atLeast(0, false))
      .addOption(memoryOption())
      .addOption(queueOption("the searches"))
      .addOption(
        new Option("--engine <which>", "`tables` (default), or `interpreter` for the slow reference search").choices([
          "tables",
          "interpreter",
        ]),
      )
      .option(
        "--coverage [file.lcov]",
        "report branches of the code that no explored step took; also write LCOV if a .lcov or .info file is given",
      )
      .option("--test-out <file>", "save the trace to a violation as a test")
      .option("--json", "print one JSON document instead of text")
      .option("-q, --quiet", "print only violations and errors");
    addLegacyOptions(addReportOptions(addPictureOptions(offered))).action(
      (protocol: string, request: LockstepRequest & PictureRequest) =>
        call(withPictures(request, (context) => compareDefinition(protocol, request, context))),
    );
  },
};
