/** The HTTP servers on which one instance of a node listens, and the targets of the requests that it makes. */
import type { Server } from "node:net";
import { callingPackages, currentFrames } from "../errors/source-lines.ts";
import { currentActivity, outsideActivity } from "../step/activity.ts";
import type { Network } from "../step/network.ts";
import type { NodeOptions } from "../step/steps.ts";
import { connectionRefused, portOf } from "./connection-errors.ts";
import { defaultTarget, type HttpHosts } from "./hosts.ts";
import type { MemorySocket } from "./memory-socket.ts";
import type { HttpRequest } from "./messages.ts";
import { type ReplyPart, ServedRequest } from "./serve-request.ts";

const targetAdvice =
  "Add a store named `http` whose method `fetch(url, { method, headers, body })` returns `{ status, headers, body }`. " +
  "To reach a node that listens, use its name as the host. To accept every request, add to the stores:\n\n" +
  "  http: { fetch: () => ({ status: 200, body: {} }) },";

export class NodeNetwork implements Network {
  readonly hosts: HttpHosts;
  readonly servers = new Map<number, Server>();
  readonly connections = new Map<MemorySocket, Server>();
  hasListened = false;
  /** Whether a call of the node has failed, which may be why it does not listen. */
  hasSeenFailure = false;
  readonly #options: NodeOptions;
  /** The requests whose responses are incomplete, by the node's numbers for them. */
  readonly #served = new Map<number, ServedRequest>();

  constructor(hosts: HttpHosts, options: NodeOptions) {
    this.hosts = hosts;
    this.#options = options;
  }

  get roots(): readonly unknown[] {
    return this.hasListened ? [this.servers] : [];
  }

  get awaitedBodies(): readonly number[] {
    return [...this.#served].flatMap(([id, { awaitsBody }]) => (awaitsBody ? id : []));
  }

  add(port: number, server: Server): void {
    this.hosts.noteListening(this.#options.name);
    this.hasListened = true;
    this.servers.set(port, server);
  }

  targetOf(address: string, what: string): string {
    const { name, targets, directory } = this.#options;
    const url = URL.canParse(address) ? new URL(address) : undefined;
    if (url && /^(?:localhost|127\.0\.0\.1|\[::1?\])$/.test(url.hostname) && this.servers.has(portOf(url))) return name;
    const hasDefault = targets.includes(defaultTarget);
    const node = targets.find((one) => one.toLowerCase() === url?.hostname && !directory?.memberOf(one, "fetch"));
    if (node !== undefined && (!hasDefault || this.hosts.claims(node))) return node;
    if (hasDefault) return defaultTarget;
    const caller = outsideActivity(() => callingPackages(currentFrames())).at(-1);
    const origin = caller === undefined ? "" : `, which the package ${caller} asks for`;
    throw currentActivity()!.refuse("io", what, `No node serves ${url?.host ?? address}${origin}. ${targetAdvice}`);
  }

  /** Resolves with the last part of the response. `sendPart` gets the earlier ones. */
  serve(
    id: number,
    [address, request]: [string, HttpRequest],
    sendPart: (part: ReplyPart) => void,
  ): Promise<ReplyPart> {
    const { name } = this.#options;
    const url = new URL(address, "http://localhost");
    const takesAnyPort = url.port === "" || name === defaultTarget;
    const [port] = takesAnyPort && !this.servers.has(portOf(url)) ? this.servers.keys() : [portOf(url)];
    const server = this.servers.get(port!);
    if (!server) {
      if (!this.hasSeenFailure) this.hosts.verify([name]);
      this.hosts.noteRefusal(name);
      throw connectionRefused(url);
    }
    // `URL` would normalize the path, which `node:http` sends as it is.
    const path = address.replace(/^\w+:\/\/[^/?]*\/?/, "/");
    const headers = { host: url.host, ...request.headers };
    const listener = { server, port: port!, connections: this.connections };
    const served = new ServedRequest(
      listener,
      path,
      { ...request, headers },
      this.hosts.usesPlainCalls ? undefined : sendPart,
    );
    this.#served.set(id, served);
    return served.reply.finally(() => this.#served.delete(id));
  }

  flush(): void {
    for (const served of this.#served.values()) served.flush();
  }

  /** Has no effect on a request that the node `http` answers with its method `fetch`. */
  disconnect(id: number): void {
    this.#served.get(id)?.disconnect();
  }
}
