/** The fields that `dropsReplies` adds to requests and replies (see `environment/replies.ts`). */
import type { Diagnostic } from "../../../base/source/index.ts";
import type { Message, Model } from "./model.ts";

export const requestField = "incarnation";
export const replyField = "forIncarnation";

/** The index of a generated field, or -1. */
export const positionOf = ({ fields }: Message, field: string): number =>
  fields.findIndex(({ name, isGenerated }) => isGenerated && name === field);

/** Whether a crash of the receiver drops this message. */
export const isTrackedReply = (message: Message): boolean => positionOf(message, replyField) >= 0;

/** The error for a model that drops replies, if it is to be matched with code or logs. */
export function droppedRepliesError({ faults }: Model): Diagnostic | undefined {
  const fault = faults.find(({ dropsReplies }) => dropsReplies);
  if (!fault) return undefined;
  const setting = `${fault.kind}.dropsReplies`;
  return {
    rule: "drops-replies",
    span: fault.span,
    message: `\`${setting}\` cannot be used with code or logs, whose messages carry no incarnation numbers`,
    hint: `turn it off with \`--set ${setting}=False\`, or \`set: { "${setting}": false }\` in the library`,
  };
}
