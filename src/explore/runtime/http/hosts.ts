/**
 * Decides whether a host name means a node or the store `http`. A node gets the requests for its name, unless it never
 * listens and `http` exists. Only running it shows that, so the search starts again when the assumption proves wrong.
 */
import { restart } from "../step/activity.ts";

/** The store or node that gets the requests for all other hosts. */
export const defaultTarget = "http";
/** The method of a request to a node that listens, unless that node is `http`. */
export const httpMethod = "http:fetch";

/** The method that an HTTP request calls. Other nodes may have a method `fetch` that has nothing to do with HTTP. */
export const httpMethodOf = (target: string): string => (target === defaultTarget ? "fetch" : httpMethod);

export class HttpHosts {
  /**
   * Whether a request is a call like any other, as the saved failures of formats 1 and 2 expect: its response arrives whole,
   * every failure is `ECONNRESET`, a crashed server refuses nothing, and an abort reaches no server.
   */
  usesPlainCalls = false;
  /** The URLs of the responses whose bodies a client reads. */
  readonly readUrls = new Set<string>();
  /** Describes the first use of a URL that cannot be parsed. */
  invalidUrl: string | undefined;
  readonly #refusing = new Set<string>();
  readonly #roles = new Map<string, "assumed" | "server" | "other">();

  /** The nodes whose requests go to `http`, because they never listen. */
  get absentServers(): readonly string[] {
    return [...this.#roles].flatMap(([node, role]) => (role === "other" ? node : []));
  }

  /** The nodes that have refused a request, and have not listened in any run. */
  get closedNodes(): readonly string[] {
    return [...this.#refusing].filter((node) => !this.#roles.has(node));
  }

  noteRefusal(node: string): void {
    this.#refusing.add(node);
  }

  isServer(node: string): boolean {
    return this.#roles.get(node) === "server";
  }

  /** Whether a request for a node's name goes to that node, given that it could go to `http`. */
  claims(node: string): boolean {
    if (!this.#roles.has(node)) this.#roles.set(node, "assumed");
    return this.#roles.get(node) !== "other";
  }

  noteListening(node: string): void {
    const role = this.#roles.get(node);
    this.#roles.set(node, "server");
    if (role === "other") throw restart();
  }

  /** A saved failure may end before a node listens, but its labels show which nodes got requests. */
  noteSavedSteps(labels: readonly string[], nodes: Iterable<string>): void {
    for (const node of nodes)
      if (labels.some((label) => label.includes(` > ${node}.${httpMethod} #`))) this.#roles.set(node, "server");
  }

  /** Throws `Restart` if one of the nodes has claimed a request, and has not listened in any run. */
  verify(nodes: readonly string[]): void {
    const assumed = nodes.filter((node) => this.#roles.get(node) === "assumed");
    for (const node of assumed) this.#roles.set(node, "other");
    if (assumed.length > 0) throw restart();
  }
}
