/** Passes one request to a real `http.Server`, on a connection of its own, and collects the response. */
import type { ServerResponse } from "node:http";
import type { Server } from "node:net";
import { realNextTick } from "../globals/real-functions.ts";
import type { HandleContext } from "../step/handle-context.ts";
import { waitForBody } from "./body-wait.ts";
import { connectionClosed, connectionReset } from "./connection-errors.ts";
import { firstDynamicPort, MemorySocket } from "./memory-socket.ts";
import {
  bodyField,
  bytesOf,
  connectionHeaders,
  formatMessage,
  type HttpReply,
  type HttpRequest,
  hasNoBody,
  readBody,
  readHead,
  readSize,
  withoutHeaders,
} from "./messages.ts";
import { releaseParser } from "./parsers.ts";

interface Listener {
  readonly server: Server;
  readonly port: number;
  readonly connections: Map<MemorySocket, Server>;
}

/** `close` waits until the count is 0. The handle is that of `server-hooks.ts`. */
type ListeningServer = Server & {
  _handle: { context: HandleContext };
  _connections: number;
  _emitCloseIfDrained(): void;
};

/** A response, or a part of one. Only the first part has the status and the headers. */
export type ReplyPart = Partial<HttpReply>;

export class ServedRequest {
  /** Resolves with the last part of the response, and rejects if the connection ends before that. */
  readonly reply: Promise<ReplyPart>;
  /** Whether the code waits for a slow body. */
  awaitsBody = false;
  readonly #method: string;
  readonly #sendPart: ((part: ReplyPart) => void) | undefined;
  #socket!: MemorySocket;
  #written: Buffer = Buffer.alloc(0);
  /** The number of bytes of the body that earlier parts have carried. Undefined before the first part. */
  #sent: number | undefined;
  /** What the server has written of an incomplete response since the last part. */
  #unsent: ReplyPart | undefined;

  /** Without `sendPart`, the whole response is the last part. */
  constructor(
    listener: Listener,
    path: string,
    request: HttpRequest,
    sendPart: ((part: ReplyPart) => void) | undefined,
  ) {
    const { method, headers, body } = request;
    const server = listener.server as ListeningServer;
    const encrypted = server instanceof process.getBuiltinModule("node:https").Server;
    const endpoints = { localPort: listener.port, remotePort: firstDynamicPort, encrypted };
    this.#method = method;
    this.#sendPart = sendPart;
    this.reply = new Promise((resolve, reject) => {
      const socket = new MemorySocket(endpoints, (bytes, hasEnded) => {
        this.#written = bytes;
        const last = this.#read(hasEnded);
        // The client can get the first write without the next one, even if both happen in one step.
        if (this.#sent === undefined) this.flush();
        if (!last) return false;
        resolve(last);
        socket.endTimeouts();
        (Reflect.get(socket, "_httpMessage") as ServerResponse | undefined)?.once("close", () => socket.destroy());
        return true;
      });
      this.#socket = socket;
      listener.connections.set(socket, server);
      server._connections++;
      socket.once("close", () => {
        // Closing ends a body that has no declared length, such as that of Node's own 400 for a malformed request.
        const last = this.#read(!socket.wasReset);
        this.flush();
        if (last) resolve(last);
        else reject(socket.wasReset || !sendPart ? connectionReset() : connectionClosed());
        listener.connections.delete(socket);
        server._connections--;
        server._emitCloseIfDrained();
      });
    });
    const content = body !== undefined || /^(?:POST|PUT|PATCH)$/.test(method) ? bytesOf(body) : undefined;
    const framed = content ? headers : withoutHeaders(headers, /^content-length$/);
    // In a tick, what a handler throws is an uncaught exception of the node, and not the caller's error.
    server._handle.context.runInAsyncScope(realNextTick, undefined, () => {
      const socket = this.#socket;
      try {
        server.emit(encrypted ? "secureConnection" : "connection", socket);
        if (socket.destroyed) return;
        if (content?.length) waitForBody(socket, (isWaiting) => (this.awaitsBody = isWaiting));
        socket.emit("data", formatMessage(`${method} ${path} HTTP/1.1`, framed, content));
      } finally {
        releaseParser(socket);
      }
    });
  }

  /** Sends what the server has written of an incomplete response. Called at the end of each step. */
  flush(): void {
    const part = this.#unsent;
    if (!part || !this.#sendPart) return;
    this.#unsent = undefined;
    this.#sent = (this.#sent ?? 0) + bytesOf(part.body).length;
    this.#sendPart(part);
  }

  /** Tells the server that the client has closed the connection. */
  disconnect(): void {
    const socket = this.#socket;
    // Node's own listener would use the parser, which has gone back to the pool, and would then close the socket.
    const own = socket.listeners("end").find(({ name }) => name === "bound socketOnEnd");
    if (own) socket.off("end", own as () => void).emit("end");
    socket.destroy();
  }

  /** Returns the last part if the response is complete, and otherwise keeps the new part for `flush`. */
  #read(hasEnded: boolean): ReplyPart | undefined {
    const head = readHead(this.#written);
    if (!head) return undefined;
    const status = Number(head.words[1]);
    const { bytes, isComplete } = hasNoBody(this.#method, status)
      ? { bytes: Buffer.alloc(0), isComplete: true }
      : readBody(head, hasEnded);
    const headers = withoutHeaders(head.headers, connectionHeaders);
    const partUpTo = (end: number): ReplyPart => ({
      ...(this.#sent === undefined && { status, statusText: head.words.slice(2).join(" "), headers }),
      ...bodyField(bytes.subarray(this.#sent, end)),
    });
    // The client needs several reads for a long body, so it has the headers before the end.
    if (this.#sent === undefined && bytes.length > readSize) {
      this.#unsent = partUpTo(readSize);
      this.flush();
    }
    const part = partUpTo(bytes.length);
    this.#unsent = isComplete || bytes.length === this.#sent ? undefined : part;
    return isComplete ? part : undefined;
  }
}
