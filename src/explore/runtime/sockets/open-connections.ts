/** The connections of one instance of a node, and their calls. */
import type { CallSite } from "../../../instrumentation/interception/index.ts";
import { callerSite } from "../errors/source-lines.ts";
import { currentActivity, outsideActivity } from "../step/activity.ts";
import type {
  ConnectionAnswer,
  HandshakeFailure,
  NodeConnection,
  NodeConnections,
  Route,
  SocketHandle,
} from "../step/connections.ts";
import { abandoned, type PendingCall } from "../step/steps.ts";
import { encode } from "../values/encode.ts";
import type { StatementLines } from "./statement-lines.ts";

export interface ConnectionOwner {
  /** The node's name and incarnation, as in `shop.0`. */
  readonly id: string;
  readonly hasOutages: boolean;
  readonly connectsForFail: boolean;
  readonly lines: StatementLines | undefined;
  await(call: Omit<PendingCall, "call">): Promise<unknown>;
  /** Makes a call that nothing awaits, and forgets the other calls of its connection. */
  hangUp(call: PendingCall): void;
}

export class OpenConnections implements NodeConnections {
  readonly routes: ReadonlyMap<number, Route>;
  /** For each connection that a server knows, the call with which a crash would end it. */
  resets: readonly PendingCall[] = [];
  readonly handles = new Set<SocketHandle>();
  readonly #owner: ConnectionOwner;
  readonly #counts = new Map<string, number>();
  readonly #endListeners = new Map<string, (isAbrupt: boolean) => void>();

  constructor(routes: ReadonlyMap<number, Route>, owner: ConnectionOwner) {
    this.routes = routes;
    this.#owner = owner;
  }

  open(target: string, handle: SocketHandle): NodeConnection {
    this.handles.add(handle);
    const count = (this.#counts.get(target) ?? 0) + 1;
    this.#counts.set(target, count);
    const connection = `${target} ${this.#owner.id}/${count}`;
    const reset = { call: abandoned, target, method: "reset", args: encode([connection]), connection, site: {} };
    let isConnecting = false;
    const connect = async (onEnd: (isAbrupt: boolean) => void): Promise<HandshakeFailure | undefined> => {
      isConnecting = true;
      let answer: unknown;
      try {
        answer = await this.#owner.await({
          target,
          method: "connect",
          args: reset.args,
          connection,
          site: { ...this.site() },
        });
      } finally {
        isConnecting = false;
      }
      const failure = typeof answer === "string" ? (answer as HandshakeFailure) : undefined;
      if (this.#owner.hasOutages || failure) {
        this.resets = [...this.resets, reset];
        this.#endListeners.set(connection, (isAbrupt) => handle.context.runInAsyncScope(onEnd, undefined, isAbrupt));
      }
      return failure;
    };
    return {
      isConnectingSlow: this.#owner.hasOutages,
      connect: (onEnd) => (this.#owner.hasOutages || this.#owner.connectsForFail ? connect(onEnd) : undefined),
      call: (method, args, site = {}) => {
        if (!this.resets.includes(reset)) this.resets = [...this.resets, reset];
        const call = { target, method, args: encode([connection, ...args]), connection, site: { ...site } };
        return this.#owner.await(call) as Promise<ConnectionAnswer>;
      },
      end: (method) => {
        if (isConnecting || this.resets.includes(reset)) this.#owner.hangUp({ ...reset, method });
        isConnecting = false;
        this.handles.delete(handle);
        this.#endListeners.delete(connection);
        this.resets = this.resets.filter((other) => other !== reset);
      },
    };
  }

  get usedStores(): readonly string[] {
    return [...this.#counts.keys()];
  }

  /** Whether an outage could still give the node an input. */
  get mayBeEnded(): boolean {
    return this.#endListeners.size > 0;
  }

  /** Takes a `disconnect` input. */
  disconnect(connection: string, isAbrupt: boolean): void {
    this.#endListeners.get(connection)!(isAbrupt);
  }

  site(): CallSite {
    return this.#owner.lines?.current() ?? (currentActivity()?.isReplay ? {} : outsideActivity(callerSite));
  }
}

/** The node, incarnation and number of a connection. */
export function partsOfConnection(
  connection: string,
  target: string,
): readonly [node: string, incarnation: number, number: number] {
  const [, node, incarnation, number] = /^(.*)\.(\d+)\/(\d+)$/s.exec(connection.slice(target.length + 1))!;
  return [node!, Number(incarnation), Number(number)];
}
