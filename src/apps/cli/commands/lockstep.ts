/**
 * `lockstep ./my-lock`, `lockstep lock.spec --run Server="python3 server.py"`: holds code against a model, in every state that the two
 * can be in together, and tells the first step of the code that the model can't do. The exit code is the verdict's.
 */
import { offerPictures, type PictureRequest, withPictures } from "../invocation/pictures.ts";
import { offerReports } from "../invocation/reports.ts";
import { atLeast, collect, type Subcommand } from "../invocation/subcommand.ts";
import { offerLegacyOptions } from "./legacy-lockstep.ts";
import { compareDefinition } from "./lockstep-definition.ts";
import type { LockstepRequest } from "./lockstep-request.ts";

export const lockstep: Subcommand = {
  declare(command, call) {
    const offered = command
      .description("holds code against a model, in every state that they can be in together")
      .argument("<protocol>", "the folder that defines it, the name of one of the package, or a model with --run")
      .option("-r, --run <process=command>", "a program that plays this kind of process (repeatable)", collect, [])
      .option("--model <file>", "hold it against this model instead of its own")
      .option("-c, --config <name>", "within the bounds of this configuration")
      .option("-s, --set <parameter=value>", "give a parameter another value (repeatable)", collect, [])
      .option("-f, --fault <fault.setting=value>", "give a fault another budget (repeatable)", collect, [])
      .option(
        "--max-pairs <n>",
        "stop after this many pairs of a state of the code and one of the model",
        atLeast(1, true),
      )
      .option("--max-time <seconds>", "stop after this time", atLeast(0, false))
      .option("--test-out <file>", "save the way to a violation as a test")
      .option("--json", "print one JSON document instead of text")
      .option("-q, --quiet", "print violations and mistakes only");
    offerLegacyOptions(offerReports(offerPictures(offered))).action(
      (protocol: string, request: LockstepRequest & PictureRequest) =>
        call(withPictures(request, (context) => compareDefinition(protocol, request, context))),
    );
  },
};
