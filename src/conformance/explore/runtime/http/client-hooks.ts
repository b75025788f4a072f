/** Turns each request of `node:http` and `node:https` into a call. Agents are bypassed, since instances may share them. */
import type { ClientRequest, RequestOptions } from "node:http";
import type { Socket } from "node:net";
import { callerSite } from "../errors/source-lines.ts";
import type { Patches, Substitute } from "../globals/patches.ts";
import { realNextTick } from "../globals/real-functions.ts";
import { currentActivity, outsideActivity } from "../step/activity.ts";
import { httpMethodOf } from "./hosts.ts";
import { firstDynamicPort, MemorySocket } from "./memory-socket.ts";
import {
  bodyField,
  bytesOf,
  connectionHeaders,
  formatMessage,
  type Head,
  type HttpReply,
  hasNoBody,
  readBody,
  readHead,
  replyOf,
  withoutHeaders,
} from "./messages.ts";
import { suspendParser } from "./parsers.ts";
import { wholeMessageAdvice } from "./serve-request.ts";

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

function formatReply(method: string, { status, statusText, headers, body }: HttpReply): Buffer {
  const reason = statusText ?? process.getBuiltinModule("node:http").STATUS_CODES[status] ?? "";
  return formatMessage(`HTTP/1.1 ${status} ${reason}`, headers, hasNoBody(method, status) ? undefined : bytesOf(body));
}

const addRequest: Substitute = ({ activity, self }, request: ClientRequest, options: RequestOptions) => {
  const what = "sends an HTTP request";
  const node = activity.requireNode(what);
  if (options.socketPath) throw activity.refuse("io", `${what} to a Unix socket`, "Use a node's name as the host.");
  const { method, protocol } = request;
  const remotePort = Number(options.port);
  const url = urlOf(request, remotePort);
  const target = node.network.targetOf(url, what);
  // The call is made in a later tick, whose stack has no line of the user's.
  const site = activity.isReplay ? undefined : outsideActivity(callerSite);
  let resumeParser: () => void;

  function receive(value: unknown): void {
    if (socket.destroyed) return;
    socket.endTimeouts();
    request.shouldKeepAlive = false;
    resumeParser();
    socket.emit(
      "data",
      formatReply(method, node.network.hosts.isServer(target) ? (value as HttpReply) : replyOf(value)),
    );
  }

  function send(bytes: Buffer): boolean {
    const head = readHead(bytes);
    const unsupported = head && unsupportedUse(head);
    if (unsupported) throw currentActivity()!.refuse("io", unsupported, wholeMessageAdvice, site);
    const body = head && readBody(head, true);
    if (!body) return false;
    const headers = withoutHeaders(head.headers, connectionHeaders);
    node.call(target, httpMethodOf(target), [url, { method, headers, ...bodyField(body) }], site).then(
      (value) => realNextTick(receive, value),
      (error) => socket.destroy(error),
    );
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
