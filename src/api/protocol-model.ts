/** What functions of the library that take a protocol have in common: where its model lies. */
import { resolve } from "node:path";
import { type Protocol, problemWithDefinition } from "../conformance/protocol/definition/index.ts";
import { fileOfModel, pathOfProtocolModel } from "../node/model-path.ts";
import { printableLines } from "../output/report/index.ts";
import { type Caller, errorAt } from "./caller.ts";
import { files } from "./model-file.ts";

/** Throws when there is none, when this is no protocol, or when an option is not one of `names`. */
export function modelOf(protocol: Protocol, options: object, names: readonly string[], caller: Caller): string {
  const refuse = (message: string) => errorAt(caller, printableLines(message));
  const strange = Object.keys(options).find((name) => !names.includes(name));
  if (strange !== undefined) throw refuse(`there is no option \`${strange}\`; there are ${names.join(", ")}`);
  const wrong = problemWithDefinition(protocol);
  if (wrong !== undefined) throw refuse(`this is no protocol: ${wrong}`);
  const path = pathOfProtocolModel(protocol, caller.file, files);
  if (path !== undefined) return path;
  const file = fileOfModel(protocol.model);
  const places = `neither beside the test, nor above it, nor in ${resolve(".")}`;
  throw refuse(`there is no model ${file}, ${places}; new URL("${file}", import.meta.url) is beside a definition`);
}
