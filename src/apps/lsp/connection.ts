/** The protocol on standard input and output: when requests are taken, and that each is answered before the end. */
import { PassThrough } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { type Connection, createConnection, ErrorCodes, Message, type MessageStrategy } from "vscode-languageserver";
import { createProtocolConnection, StreamMessageReader, StreamMessageWriter } from "vscode-languageserver/node";

/** For an input that ends in the middle of a message, and an output that nobody reads. */
const lastMilliseconds = 5000;

/** `ended` says whether `shutdown` came first. */
export function connectEditor(): { readonly connection: Connection; readonly ended: Promise<boolean> } {
  const life = { shutdownReceived: false, initialize() {}, exit() {} };
  const exited = new Promise<void>((resolve) => (life.exit = resolve));
  const timeIsUp = () => sleep(lastMilliseconds, undefined, { ref: false });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, life.exit);

  // The end of the input is an `exit`, which waits its turn behind what was sent before.
  const input = process.stdin.pipe(new PassThrough(), { end: false });
  process.stdin.once("error", life.exit).once("end", () => {
    new StreamMessageWriter(input).write({ jsonrpc: "2.0", method: "exit" } as Message);
    timeIsUp().then(life.exit);
  });

  const writer = new StreamMessageWriter(process.stdout);
  let isInitialized = false;
  let answered: Promise<unknown> | undefined;
  const messageStrategy: MessageStrategy = {
    handleMessage(message, next) {
      if (!Message.isRequest(message)) return next(message);
      isInitialized ||= message.method === "initialize";
      const error = isInitialized
        ? life.shutdownReceived && { code: ErrorCodes.InvalidRequest, message: "only `exit` may follow `shutdown`" }
        : { code: ErrorCodes.ServerNotInitialized, message: "`initialize` comes first" };
      const answer = error ? writer.write({ jsonrpc: "2.0", id: message.id, error } as Message) : next(message);
      answered = Promise.allSettled([answered, answer]).then(() => {});
      return answer;
    },
  };
  const reader = new StreamMessageReader(input);
  // Its timer would keep the process alive.
  reader.partialMessageTimeout = 0;
  return {
    connection: createConnection((log) => createProtocolConnection(reader, writer, log, { messageStrategy }), life),
    ended: exited.then(() => Promise.race([answered, timeIsUp()])).then(() => life.shutdownReceived),
  };
}
