/** Passes one request to a real `http.Server`, on a connection of its own, and collects the response. */
import type { ServerResponse } from "node:http";
import type { Server } from "node:net";
import { realNextTick } from "../globals/real-functions.ts";
import { currentActivity } from "../step/activity.ts";
import { firstDynamicPort, MemorySocket } from "./memory-socket.ts";
import {
  bodyField,
  bytesOf,
  connectionHeaders,
  formatMessage,
  type HttpReply,
  type HttpRequest,
  hasNoBody,
  networkError,
  readBody,
  readHead,
  withoutHeaders,
} from "./messages.ts";
import { releaseParser } from "./parsers.ts";

interface Listener {
  readonly server: Server;
  readonly port: number;
  readonly connections: Map<MemorySocket, Server>;
}

/** `close` waits until the count is 0. */
type CountingServer = Server & { _connections: number; _emitCloseIfDrained(): void };

export const wholeMessageAdvice = "The search delivers each HTTP/1.1 request and response whole, as one message.";

/** Undefined while the response is incomplete. */
function readReply(method: string, bytes: Buffer, hasEnded: boolean): HttpReply | undefined {
  const head = readHead(bytes);
  if (!head) return undefined;
  const status = Number(head.words[1]);
  const body = hasNoBody(method, status) ? Buffer.alloc(0) : readBody(head, hasEnded);
  if (!body && String(head.headers["content-type"]).startsWith("text/event-stream"))
    currentActivity()?.refuse("io", "streams server-sent events", wholeMessageAdvice);
  const headers = withoutHeaders(head.headers, connectionHeaders);
  return body && { status, statusText: head.words.slice(2).join(" "), headers, ...bodyField(body) };
}

export function serveRequest(listener: Listener, path: string, request: HttpRequest): Promise<HttpReply> {
  const { method, headers, body } = request;
  const server = listener.server as CountingServer;
  const encrypted = server instanceof process.getBuiltinModule("node:https").Server;
  const endpoints = { localPort: listener.port, remotePort: firstDynamicPort, encrypted };
  return new Promise((resolve, reject) => {
    const socket = new MemorySocket(endpoints, (bytes, hasEnded) => {
      const reply = readReply(method, bytes, hasEnded);
      if (!reply) return false;
      resolve(reply);
      socket.endTimeouts();
      (Reflect.get(socket, "_httpMessage") as ServerResponse | undefined)?.once("close", () => socket.destroy());
      return true;
    });
    listener.connections.set(socket, server);
    server._connections++;
    socket.once("close", () => {
      reject(networkError("socket hang up", "ECONNRESET"));
      listener.connections.delete(socket);
      server._connections--;
      server._emitCloseIfDrained();
    });
    const content = body !== undefined || /^(?:POST|PUT|PATCH)$/.test(method) ? bytesOf(body) : undefined;
    // In a tick, what a handler throws is an uncaught exception of the node, and not the caller's error.
    realNextTick(() => {
      try {
        server.emit(encrypted ? "secureConnection" : "connection", socket);
        if (!socket.destroyed) socket.emit("data", formatMessage(`${method} ${path} HTTP/1.1`, headers, content));
      } finally {
        releaseParser(socket);
      }
    });
  });
}
