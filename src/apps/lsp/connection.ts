/**
 * The LSP connection on stdin and stdout. It enforces the request lifecycle, and answers every pending request before
 * exiting.
 */
import { PassThrough } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { type Connection, createConnection, ErrorCodes, Message, type MessageStrategy } from "vscode-languageserver";
import { createProtocolConnection, StreamMessageReader, StreamMessageWriter } from "vscode-languageserver/node";

/**
 * How long to wait at exit, in case the input ends in the middle of a message or the client does not read the output.
 */
const exitTimeoutMs = 5000;

/** `ended` resolves at exit, to whether `shutdown` was received first. */
export function connectEditor(): { readonly connection: Connection; readonly ended: Promise<boolean> } {
  const lifecycle = { shutdownReceived: false, initialize() {}, exit() {} };
  const exited = new Promise<void>((resolve) => (lifecycle.exit = resolve));
  const timeIsUp = () => sleep(exitTimeoutMs, undefined, { ref: false });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, lifecycle.exit);

  // Treat the end of input as an `exit` notification, queued after the earlier messages.
  const input = process.stdin.pipe(new PassThrough(), { end: false });
  process.stdin.once("error", lifecycle.exit).once("end", () => {
    new StreamMessageWriter(input).write({ jsonrpc: "2.0", method: "exit" } as Message);
    timeIsUp().then(lifecycle.exit);
  });

  const writer = new StreamMessageWriter(process.stdout);
  let isInitialized = false;
  let answered: Promise<unknown> | undefined;
  const messageStrategy: MessageStrategy = {
    handleMessage(message, next) {
      if (!Message.isRequest(message)) return next(message);
      isInitialized ||= message.method === "initialize";
      const error = isInitialized
        ? lifecycle.shutdownReceived && {
            code: ErrorCodes.InvalidRequest,
            message: "only `exit` may follow `shutdown`",
          }
        : { code: ErrorCodes.ServerNotInitialized, message: "the first request must be `initialize`" };
      const answer = error ? writer.write({ jsonrpc: "2.0", id: message.id, error } as Message) : next(message);
      answered = Promise.allSettled([answered, answer]).then(() => {});
      return answer;
    },
  };
  const reader = new StreamMessageReader(input);
  // Disable the partial-message timer, which would keep the process alive.
  reader.partialMessageTimeout = 0;
  return {
    connection: createConnection(
      (log) => createProtocolConnection(reader, writer, log, { messageStrategy }),
      lifecycle,
    ),
    ended: exited.then(() => Promise.race([answered, timeIsUp()])).then(() => lifecycle.shutdownReceived),
  };
}
