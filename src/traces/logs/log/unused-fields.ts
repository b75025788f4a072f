/** Describes the fields of the log format that have no effect in the line in which they appear. */
import type { EventLine, FaultLine, HeaderLine, Variables } from "../../../base/log/index.ts";
import { isObject } from "../../input/index.ts";

/** The fields of each kind of delta. */
const deltaFields: readonly (readonly string[])[] = [["#keep", "#append"], ["#insert", "#remove"], ["#put"]];

function unusedFieldsOfDeltas(set: Variables = {}): string[] {
  return Object.values(set).flatMap((value) => {
    if (!isObject(value)) return [];
    const fields = deltaFields.find((names) => names.some((name) => name in value));
    const unused = fields && Object.keys(value).find((name) => !fields.includes(name));
    return unused
      ? `\`${unused}\` has no effect in a delta, which has only \`${fields.join("` and `")}\`; correct or remove it`
      : [];
  });
}

/** `start` is the first event of the step that this event continues. It is empty for a restart. */
export function unusedFieldsOfEvent(
  event: EventLine,
  { logged, order }: HeaderLine,
  start: Partial<EventLine> | undefined,
): readonly string[] {
  const { input, msg, vc, ts } = event;
  const texts = unusedFieldsOfDeltas(event.set);
  if (order.length === 0 && (vc || ts))
    texts.push(`\`${vc ? "vc" : "ts"}\` has no effect, and the events are unordered; add it to the header's \`order\``);
  if (!logged.steps && (input || msg?.held || msg?.finished || msg?.released))
    texts.push(
      `${input ? "`input` has" : "held messages have"} no effect without \`logged.steps\`; set it in the header, or remove the field`,
    );
  if (!start) return texts;
  const first = causeOf(start);
  for (const [name, value] of Object.entries(causeOf(event)))
    if (value && !["{}", "[]", JSON.stringify(first[name])].includes(JSON.stringify(value)))
      texts.push(`\`${name}\` has no effect in the continuation of a step; move it to the step's first event`);
  return texts;
}

/** The fields that a step in several parts takes from its first. */
const causeOf = ({ action, input, args, msg }: Partial<EventLine>): Readonly<Record<string, unknown>> => ({
  action,
  input,
  args,
  "msg.received": msg?.received,
});

const usedBy: Readonly<Record<string, readonly FaultLine["fault"][]>> = {
  set: ["restart"],
  continues: ["restart"],
  msg: ["restart", "loss", "duplication"],
  side: ["partition", "heal"],
  other: ["partition", "heal"],
};

export function unusedFieldsOfFault(line: FaultLine): readonly string[] {
  const names = Object.entries(line)
    .filter(
      ([name, value]) =>
        usedBy[name]?.includes(line.fault) === false && !["{}", "[]", "false"].includes(JSON.stringify(value)),
    )
    .map(([name]) => name);
  if (line.fault === "restart" && line.msg?.received) names.push("msg.received");
  return [
    ...unusedFieldsOfDeltas(line.fault === "restart" ? line.set : undefined),
    ...names.map((name) => `\`${name}\` has no effect in a \`${line.fault}\` line; log it in an event, or remove it`),
  ];
}
