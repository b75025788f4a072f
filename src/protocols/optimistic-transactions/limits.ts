/** The size limits of a cluster. A small transaction can exceed them, because it names stored values. */
import type { NodeContext } from "lockstep";

const maxReplySize = 256 * 1024;
/** Room for the other fields of a message, and for its vector clock. */
const maxHeaderSize = 4096;
const encoder = new TextEncoder();

/** Stops at the limit, because the JSON of all items may not fit in memory. */
function fits(items: readonly unknown[], limit: number): boolean {
  let size = 0;
  for (const item of items) {
    size += encoder.encode(JSON.stringify(item)).length + 1;
    if (size > limit) return false;
  }
  return true;
}

export const fitsInReply = (items: readonly unknown[], { maxMessageSize }: NodeContext): boolean =>
  maxMessageSize === undefined || fits(items, maxReplySize);

export const fitsInMessage = (items: readonly unknown[], { maxMessageSize }: NodeContext): boolean =>
  maxMessageSize === undefined || fits(items, maxMessageSize - maxHeaderSize);
