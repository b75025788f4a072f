/** Warns of the crashes that leave a message unsent which the model cannot lose. */
import { commandLinePath, positionAt } from "../../base/source/index.ts";
import type { Fault } from "../../language/ir/index.ts";
import type { ModelSide } from "./product/model-side.ts";
import type { ProtocolWarning } from "./warning.ts";

export const unsentWarnings = ({ unsent: { faults } }: ModelSide): readonly ProtocolWarning[] =>
  [...faults.keys()].sort().map((name) => unsentWarning(name, faults.get(name)!));

export function unsentWarning(name: string, { kind, span: { source, start } }: Fault): ProtocolWarning {
  const place =
    source.path === commandLinePath ? undefined : { file: source.path, line: positionAt(source, start).line };
  const where = place ? ` (${place.file.replace(/.*[\\/]/, "")}:${place.line})` : "";
  return {
    ...{ rule: "unsent-message", call: name, ...place },
    message: `\`fault ${kind}\`${where} can interrupt a step before it sends ${name}, but the model cannot lose that message, so such a crash is not checked`,
    hint: "add `fault loss` to the model; accept the warning only if the step's writes and messages are atomic, as with an outbox",
  };
}
