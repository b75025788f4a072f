/** Makes the first read of an HTTP message's body a short wait, since a body can arrive later than its headers. */
import type { IncomingMessage } from "node:http";
import { waitIfSlow } from "../globals/short-wait.ts";
import { currentActivity } from "../step/activity.ts";
import { HandleContext } from "../step/handle-context.ts";

interface Parser {
  onIncoming(message: IncomingMessage, ...rest: unknown[]): unknown;
}

/** Starts the wait. Unless it is slow, `onArrival` is called at once. */
export const isBodySlow = (onArrival: () => void): boolean => waitIfSlow("reading a body", onArrival);

/** Applies to the next message that the parser of `socket` reads. `onSlow` is called when a slow wait starts and ends. */
export function waitForBody(socket: object, onSlow?: (isWaiting: boolean) => void): void {
  const parser: Parser = Reflect.get(socket, "parser");
  const { onIncoming } = parser;
  parser.onIncoming = (message, ...rest) => {
    // Before Node 24, a value that the handler sets with `enterWith` stays in this context for the events of the body.
    const context = new HandleContext();
    holdFirstRead(message, context, onSlow);
    return context.runInAsyncScope(onIncoming, parser, message, ...rest);
  };
}

/** The parser cannot be kept between steps (see `parsers.ts`), so the body is in the message's buffer during the wait. */
function holdFirstRead(message: IncomingMessage, context: HandleContext, onSlow?: (isWaiting: boolean) => void): void {
  let isArriving = true;
  currentActivity()?.deferred.push(() => (isArriving = false));
  let isSlow = false;
  const release = () => {
    Reflect.deleteProperty(message, "read");
    if (!isSlow) return;
    onSlow?.(false);
    if (message.readableFlowing) while (message.readableFlowing && message.read() !== null);
    else if (!message.destroyed) message.emit("readable");
  };
  const read = (size?: number): unknown => {
    if (isSlow) return null;
    // A server runs the ticks of its handler before it parses the end of the body.
    if (isArriving && message.method) context.adopt(message, "end");
    // Node discards a body that the code has not read.
    if (Reflect.get(message, "_dumped")) release();
    else isSlow = context.runInAsyncScope(isBodySlow, undefined, release);
    if (!isSlow) return message.read(size);
    onSlow?.(true);
    return null;
  };
  Object.defineProperty(message, "read", { value: read, writable: true, configurable: true });
}
