/** Validates the protocol that a library function is given, and locates the protocol's model. */
import { resolve } from "node:path";
import { type Protocol, validateDefinition } from "../conformance/protocol/definition/index.ts";
import { fileOfModel, pathOfProtocolModel } from "../host/model-path.ts";
import { printableLines } from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";
import { files } from "./model-file.ts";

/** Returns the path of the protocol's model. Throws if the protocol is invalid or the model cannot be found. */
export function resolveProtocolModel(protocol: Protocol, caller: Caller): string {
  const fail = (message: string) => errorAt(caller, printableLines(message));
  const problem = validateDefinition(protocol);
  if (problem !== undefined) throw fail(`invalid protocol definition: ${problem}`);
  const path = pathOfProtocolModel(protocol, caller.file, files);
  if (path !== undefined) return path;
  const file = fileOfModel(protocol.model);
  const searched = `next to the calling file, in the folders above it, or in ${resolve(".")}`;
  throw fail(
    `cannot find the model ${file} ${searched}; use new URL("${file}", import.meta.url) for a file next to the definition`,
  );
}
