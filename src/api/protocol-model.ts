/** Validates the protocol and options that a library function is given, and locates the protocol's model. */
import { resolve } from "node:path";
import { type Protocol, problemWithDefinition } from "../conformance/protocol/definition/index.ts";
import { fileOfModel, pathOfProtocolModel } from "../node/model-path.ts";
import { printableLines } from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";
import { files } from "./model-file.ts";

/**
 * Returns the path of the protocol's model. Throws if an option is not in `names`, the protocol is invalid, or the
 * model cannot be found.
 */
export function modelOf(protocol: Protocol, options: object, names: readonly string[], caller: Caller): string {
  const refuse = (message: string) => errorAt(caller, printableLines(message));
  const strange = Object.keys(options).find((name) => !names.includes(name));
  if (strange !== undefined) throw refuse(`unknown option \`${strange}\`; the options are ${names.join(", ")}`);
  const wrong = problemWithDefinition(protocol);
  if (wrong !== undefined) throw refuse(`invalid protocol definition: ${wrong}`);
  const path = pathOfProtocolModel(protocol, caller.file, files);
  if (path !== undefined) return path;
  const file = fileOfModel(protocol.model);
  const places = `next to the calling file, in the folders above it, or in ${resolve(".")}`;
  throw refuse(
    `cannot find the model ${file} ${places}; use new URL("${file}", import.meta.url) for a file next to the definition`,
  );
}
