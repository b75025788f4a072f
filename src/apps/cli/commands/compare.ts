/**
 * `compare ./my-lock`, `compare lock.spec --run Server="python3 server.py"`: checks code against a model in every
 * reachable product state, and reports the first step of the code that the model does not allow. The subcommand is also
 * named `lockstep`. The exit code reflects the verdict.
 */

import { type PictureRequest, withPictures } from "../invocation/pictures.ts";
import type { Subcommand } from "../invocation/subcommand.ts";
import { compareDefinition } from "./compare-definition.ts";
import type { LockstepRequest } from "./compare-request.ts";

export const lockstep: Subcommand = {
  declare(command, call) {
    command
      .description(
        "Check code against a model: pure `processes` exhaustively, or a real `system` by tours of the model",
      )
      .argument(
        "<protocol>",
        "file or folder with the definition, the name of a bundled protocol, or a model file with --run",
      )
      .action((protocol: string, request: LockstepRequest & PictureRequest) =>
        call(withPictures(request, (context) => compareDefinition(protocol, request, context))),
      );
  },
};
