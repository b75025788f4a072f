/** Turns each request of `node:http` and `node:https` into a call. Agents are bypassed, since instances may share them. */
import type { ClientRequest, IncomingMessage, RequestOptions } from "node:http";
import type { Socket } from "node:net";
import { callerSite } from "../errors/source-lines.ts";
import type { Patches, Substitute } from "../globals/patches.ts";
import { realNextTick } from "../globals/real-functions.ts";
import { currentActivity, outsideActivity } from "../step/activity.ts";
import { waitForBody } from "./body-wait.ts";
import { closedFields, isConnectionClosed } from "./connection-errors.ts";
import { type ResponseListener, startExchange } from "./exchange.ts";
import { firstDynamicPort, MemorySocket } from "./memory-socket.ts";
import {
  bodyField,
  bytesOf,
  chunksOf,
  connectionHeaders,
  formatHead,
  formatMessage,
  type Head,
  type HttpReply,
  hasNoBody,
  readBody,
  readHead,
  readSize,
  withoutHeaders,
} from "./messages.ts";
import { releaseParser, suspendParser } from "./parsers.ts";

const wholeRequestAdvice = "The search delivers each HTTP/1.1 request whole, as one message.";

function urlOf({ protocol, host, path }: ClientRequest, port: number): string {
  // A request for a proxy has the whole URL as its path.
  if (/^https?:\/\//.test(path)) return path;
  const { origin } = new URL(`${protocol}//${/^[^[]*:/.test(host) ? `[${host}]` : host}:${port}`);
  return origin + path.replace(/^\/?/, "/");
}

function unsupportedUse({ words: [method], headers }: Head): string | undefined {
  if (method === "CONNECT") return "opens a tunnel with CONNECT";
  if (headers.upgrade) return `upgrades an HTTP connection to ${headers.upgrade}`;
  return headers.expect ? `sends \`Expect: ${headers.expect}\`` : undefined;
}

const statusLine = ({ status, statusText }: HttpReply): string =>
  `HTTP/1.1 ${status} ${statusText ?? process.getBuiltinModule("node:http").STATUS_CODES[status] ?? ""}`;

/**
 * Passes a response to Node's client. A parser cannot be kept between steps (see `parsers.ts`), so it reads only a response
 * that comes in one chunk, or else the head. The chunks then go straight to the `IncomingMessage`. Each event runs in a tick,
 * where what a listener throws is an uncaught exception.
 */
function responseListener(request: ClientRequest, socket: MemorySocket, resumeParser: () => void): ResponseListener {
  const response = (): (IncomingMessage & { readonly _dumped: boolean }) | null => Reflect.get(request, "res");
  const inTick =
    <Given extends unknown[]>(run: (...given: Given) => void) =>
    (...given: Given) =>
      realNextTick(() => socket.destroyed || run(...given));
  return {
    head: inTick((reply, isWhole, mayLag) => {
      const body = hasNoBody(request.method, reply.status) ? undefined : bytesOf(reply.body);
      if (isWhole) socket.endTimeouts();
      request.shouldKeepAlive = false;
      resumeParser();
      if (body && mayLag) waitForBody(socket);
      if (!body || (isWhole && body.length <= readSize))
        return void socket.emit("data", formatMessage(statusLine(reply), reply.headers, body));
      const framing = "content-length" in reply.headers ? undefined : { "transfer-encoding": "chunked" };
      socket.emit("data", formatHead(statusLine(reply), { ...reply.headers, ...framing }));
      releaseParser(socket, request);
    }),
    data: inTick((bytes, isLast) => {
      const message = response();
      if (!message || message.complete) return;
      if (isLast) socket.endTimeouts();
      else socket.restartTimeout();
      for (const chunk of chunksOf(bytes)) if (!message._dumped) message.push(chunk);
      message.complete = isLast;
      if (isLast) message.push(null);
    }),
    error: inTick((error) => {
      if (!isConnectionClosed(error)) socket.destroy(error as Error);
      // After the headers, only the response reports that the connection was closed.
      else socket.destroy(response() ? undefined : Object.assign(error, closedFields.http));
    }),
  };
}

const addRequest: Substitute = ({ activity, self }, request: ClientRequest, options: RequestOptions) => {
  const what = "sends an HTTP request";
  const node = activity.requireNode(what);
  if (options.socketPath) throw activity.refuse("io", `${what} to a Unix socket`, "Use a node's name as the host.");
  const { method, protocol } = request;
  const remotePort = Number(options.port);
  const url = urlOf(request, remotePort);
  const target = node.network.targetOf(url, what);
  node.network.hosts.readUrls.add(url);
  // The call is made in a later tick, whose stack has no line of the user's.
  const site = activity.isReplay ? undefined : outsideActivity(callerSite);
  let resumeParser: () => void;

  function send(bytes: Buffer): boolean {
    const head = readHead(bytes);
    const unsupported = head && unsupportedUse(head);
    if (unsupported) throw currentActivity()!.refuse("io", unsupported, wholeRequestAdvice, site);
    const body = head && readBody(head, true);
    if (!head || !body?.isComplete) return false;
    const headers = withoutHeaders(head.headers, connectionHeaders);
    const outgoing = { target, url, request: { method, headers, ...bodyField(body.bytes) }, site };
    const listener = responseListener(request, socket, () => resumeParser());
    socket.once("close", socket.asyncContext.runInAsyncScope(startExchange, undefined, node, outgoing, listener));
    return true;
  }

  const socket = new MemorySocket({ localPort: firstDynamicPort, remotePort, encrypted: protocol === "https:" }, send);
  request.prependOnceListener("socket", () => {
    resumeParser = suspendParser(socket, request);
    // The global agent has a timeout, which has no effect without a listener. That of follow-redirects only forwards.
    const observed: ClientRequest = Reflect.get(request, "_redirectable") ?? request;
    const agentTimeout = observed.listenerCount("timeout") > 0 ? Object(self).options?.timeout : 0;
    socket.setTimeout(options.timeout ?? agentTimeout ?? 0);
  });
  request.onSocket(socket as unknown as Socket);
};

export function hookHttpClients(patches: Patches): void {
  patches.hookAll(process.getBuiltinModule("node:http").Agent.prototype, { addRequest });
}
