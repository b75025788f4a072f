/** Turns a `net.Socket` that a node connects to a store's port into calls of that store. No real socket is opened. */
import { Socket } from "node:net";
import { Duplex } from "node:stream";
import { type CallSite, destinationOf, opensConnection } from "../../../instrumentation/interception/index.ts";
import type { Framer } from "../../databases/index.ts";
import type { Patches } from "../globals/patches.ts";
import { realNextTick, soon } from "../globals/real-functions.ts";
import { refuseIo } from "../globals/real-io.ts";
import { shortWait, waitIfSlow } from "../globals/short-wait.ts";
import { connectionReset, isConnectionClosed } from "../http/connection-errors.ts";
import { currentActivity, type NodeServices } from "../step/activity.ts";
import type {
  ConnectionAnswer,
  HandshakeFailure,
  NodeConnection,
  NodeConnections,
  Route,
  SocketHandle,
} from "../step/connections.ts";
import { HandleContext } from "../step/handle-context.ts";
import { VirtualTimer } from "../step/virtual-timers.ts";

type Done = (error?: Error | null) => void;

/** The answer to a request, or the place for it. `null` ends the stream. */
interface Slot {
  bytes?: string | null | undefined;
}

/** Node marks an error that it throws because an `error` event has no listener. Only a hint depends on this. */
const isUnhandledEvent = (thrown: unknown): boolean =>
  Object.getOwnPropertySymbols(Object(thrown)).some(
    ({ description }) => description === "kEnhanceStackBeforeInspector",
  );

/** A driver also emits the error as an event. Its message alone would suggest that a `catch` is missing. */
function explainIfUnhandled(socket: Socket, error?: Error): void {
  const { emit } = socket;
  socket.emit = (...given: unknown[]): boolean => {
    try {
      return Reflect.apply(emit, socket, given);
    } catch (thrown) {
      if (error ? thrown === error : isUnhandledEvent(thrown))
        (thrown as Error).message +=
          '. The client emits it as an event, which ends the process unless there is a listener: `client.on("error", …)`, and for a pool also `pool.on("error", …)`';
      throw thrown;
    }
  };
}

/** The handle of each virtual socket. */
export const socketHandles = new WeakMap<Socket, SocketHandle>();

/** Without a handle, Node's `ref` and `unref` add themselves as listeners for `connect`. */
function startsWithRef(socket: Socket): boolean {
  const { ref, unref } = Socket.prototype;
  return socket.listeners("connect").findLast((one) => one === ref || one === unref) !== unref;
}

class VirtualSocket {
  readonly #socket: Socket;
  readonly #handle: SocketHandle;
  readonly #node: NodeServices;
  readonly #framer: Framer;
  readonly #connection: NodeConnection;
  /** In the order of the requests. */
  readonly #slots: Slot[] = [];
  /** What has been written and is not yet a request, and the line that began it. */
  #written = "";
  #site: CallSite = {};
  #state: "connecting" | "open" | "ending" | "closed" = "open";
  #handshakeFailure: HandshakeFailure | undefined;
  #isReceiving = false;
  /** The short wait for answers that need no call. Nothing is delivered during a slow one. */
  #wait: "short" | "slow" | undefined;
  #idleTimer: VirtualTimer | undefined;

  constructor(socket: Socket, node: NodeServices, route: Route) {
    this.#handle = { context: new HandleContext(), hasRef: startsWithRef(socket) };
    socketHandles.set(socket, this.#handle);
    this.#socket = socket;
    this.#node = node;
    this.#framer = route.createFramer();
    this.#connection = node.connections!.open(route.target, this.#handle);
  }

  connect(port: number): void {
    const socket = this.#socket;
    if (socket.destroyed) (socket as Socket & { _undestroy(): void })._undestroy();
    const { timeout } = socket;
    socket.setTimeout(0);
    const { context } = this.#handle;
    const setRef = (hasRef: boolean) => {
      this.#handle.hasRef = hasRef;
      return socket;
    };
    Object.assign(socket, {
      connecting: true,
      read: Duplex.prototype.read,
      _read: () => {},
      _writev: null,
      _write: (chunk: string, encoding: BufferEncoding, done: Done) => {
        this.#write(Buffer.from(chunk, encoding));
        if (socket.connecting) context.runInAsyncScope(done);
        else done();
      },
      _final: (done: Done) =>
        this.#state === "connecting" ? socket.once("connect", () => done(this.#end())) : done(this.#end()),
      _destroy: (error: Error | null, done: Done) => {
        const hasWaited = this.#state === "closed";
        const emitClose = () => context.runInAsyncScope(() => socket.emit("close", Boolean(error)));
        this.#close("close");
        done(error);
        if (hasWaited) soon(emitClose);
        else shortWait("closing", emitClose);
      },
      setTimeout: (ms: number, listener?: () => void) => this.#setTimeout(ms, listener),
      resetAndDestroy: () => socket.destroy(),
      ref: () => setRef(true),
      unref: () => setRef(false),
    });
    if (timeout) this.#setTimeout(timeout);
    const attempt = this.#connection.connect((isAbrupt) => this.#onShutdown(isAbrupt));
    if (attempt) {
      this.#state = "connecting";
      attempt.then(
        (failure) => {
          this.#handshakeFailure = failure;
          if (failure || this.#connection.isConnectingSlow) realNextTick(() => this.#onConnect());
          else shortWait("connecting", () => this.#onConnect(), realNextTick);
        },
        (error: Error) => this.#onRefusal(error, port),
      );
    } else if (shortWait("connecting", () => this.#onConnect())) this.#state = "connecting";
  }

  #onConnect(): void {
    if (this.#state === "connecting") {
      this.#state = "open";
      soon(() => this.#sendRequests());
    }
    Object.assign(this.#socket, { connecting: false });
    // Node restarts the idle timer here. Replacing it shows a short wait that it was the timeout for connecting.
    const timerContext = this.#idleTimer && VirtualTimer.contextOf(this.#idleTimer);
    timerContext?.runInAsyncScope(() => this.#setTimeout(this.#socket.timeout!));
    for (const event of ["connect", "ready"]) if (this.#state !== "closed") this.#socket.emit(event);
  }

  #onRefusal(error: Error, port: number): void {
    const [code, address] = ["ECONNREFUSED", "127.0.0.1"];
    Object.assign(error, {
      message: `connect ${code} ${address}:${port}`,
      errno: -111,
      code,
      syscall: "connect",
      address,
      port,
    });
    explainIfUnhandled(this.#socket, error);
    Object.assign(this.#socket, { connecting: false }).destroy(error);
  }

  #onShutdown(isAbrupt: boolean): void {
    const failure = this.#handshakeFailure;
    const end = () => {
      if (this.#state === "closed") return;
      if (failure === "reset") this.#onReset(connectionReset());
      else this.#onEnd(isAbrupt || failure === "closed" ? "" : this.#framer.lastMessages[failure ?? "open"]);
    };
    if (this.#connection.isConnectingSlow) end();
    else {
      // Without outages, this step follows connecting at once, so other inputs overtake it only as a short wait.
      this.#connection.end("reset");
      waitIfSlow("a failing handshake", end);
    }
  }

  /** As on a real socket, the promise callbacks that the server's last bytes cause run before the stream ends. */
  #onEnd(lastBytes = ""): void {
    const socket = this.#socket;
    this.#close("reset");
    explainIfUnhandled(socket);
    if (lastBytes) socket.push(Buffer.from(lastBytes, "latin1"));
    soon(() => socket.push(null));
  }

  #onReset(error: Error): void {
    this.#close("reset");
    explainIfUnhandled(this.#socket, error);
    this.#socket.destroy(Object.assign(error, { message: "read ECONNRESET", errno: -104, syscall: "read" }));
  }

  #setTimeout(delay: number, listener?: () => void): Socket {
    const callback = () => this.#socket.emit("timeout");
    this.#idleTimer?.close();
    this.#idleTimer =
      delay > 0 && this.#state !== "closed"
        ? this.#node.timers.create({ callback, delay, repeats: false }).unref()
        : undefined;
    if (listener) this.#socket[delay > 0 ? "once" : "off"]("timeout", listener);
    return Object.assign(this.#socket, { timeout: delay });
  }

  #write(chunk: Buffer): void {
    if (this.#written === "") this.#site = this.#node.connections!.site();
    this.#written += chunk.toString("latin1");
    this.#idleTimer?.refresh();
    soon(() => this.#sendRequests());
  }

  #sendRequests(): void {
    while (this.#state === "open") {
      const frame = this.#framer.next(this.#written);
      const failure = this.#handshakeFailure;
      if (!frame || failure === "reset" || (failure && !frame.isNegotiation)) break;
      if (frame.refusal) throw currentActivity()!.refuse("io", ...frame.refusal, this.#site);
      const bytes = this.#written.slice(0, frame.length);
      this.#written = this.#written.slice(frame.length);
      const slot: Slot = { bytes: frame.reply };
      this.#slots.push(slot, ...(frame.ends ? [{ bytes: null }] : []));
      if (frame.ends) this.#state = "ending";
      if (frame.reply === undefined)
        this.#await(
          this.#connection.call("send", [this.#framer.settings, bytes], this.#site),
          (answer) => (slot.bytes = answer),
        );
      else if (frame.ends) this.#deliverAfterWait("closing", realNextTick);
      else if (this.#framer.showsHandshake) this.#deliverAfterWait("handshake", realNextTick);
      else realNextTick(() => this.#deliver());
    }
  }

  /** A failed call breaks the connection. As in Node, listeners run in a tick, where an exception is uncaught. */
  #await(call: Promise<ConnectionAnswer>, onAnswer: (bytes: string) => unknown): void {
    call.then(
      ([bytes, listens]) => {
        onAnswer(bytes);
        if (listens && !this.#isReceiving) this.#receive();
        realNextTick(() => this.#deliver());
      },
      (error: Error) =>
        this.#handle.context.runInAsyncScope(() =>
          isConnectionClosed(error) ? realNextTick(() => this.#onEnd(Object(error).received)) : this.#onReset(error),
        ),
    );
  }

  #receive(): void {
    this.#isReceiving = true;
    this.#await(this.#connection.call("receive", [], this.#site), (bytes) => {
      this.#isReceiving = false;
      this.#slots.unshift({ bytes });
    });
  }

  /** Answers that are ready together share one wait. One that is behind a call already waits for that. */
  #deliverAfterWait(task: string, schedule: (run: () => void) => void): void {
    const deliver = () => {
      this.#wait = undefined;
      this.#deliver();
    };
    if (this.#wait || this.#slots[0]!.bytes === undefined) schedule(() => this.#deliver());
    else this.#wait = shortWait(task, deliver, schedule) ? "slow" : "short";
  }

  #deliver(): void {
    while (this.#state !== "closed" && this.#wait !== "slow" && this.#slots[0]?.bytes !== undefined) {
      const { bytes } = this.#slots.shift()!;
      this.#idleTimer?.refresh();
      if (bytes === null) this.#close("close");
      if (bytes !== "")
        this.#handle.context.runInAsyncScope(() => this.#socket.push(bytes && Buffer.from(bytes, "latin1")));
    }
  }

  /** The server closes its side after the last answer, or earlier if it gives up a blocked request. */
  #end(): undefined {
    this.#sendRequests();
    if (this.#state === "closed") return;
    this.#state = "ending";
    if (this.#slots.some(({ bytes }) => bytes === undefined))
      this.#await(this.#connection.call("close", []), () => this.#slots.unshift({ bytes: null }));
    this.#slots.push({ bytes: null });
    this.#deliverAfterWait("closing", soon);
  }

  #close(method: "close" | "reset"): void {
    this.#sendRequests();
    this.#state = "closed";
    this.#idleTimer?.close();
    this.#connection.end(method);
  }
}

/** A default port leads to the only store of its kind. */
export function routeTo({ routes }: NodeConnections, localPort: number | undefined): Route | undefined {
  const ofKind = [...routes.values()].filter(({ defaultPort }) => defaultPort === localPort);
  return routes.get(localPort!) ?? (ofKind.length === 1 ? ofKind[0] : undefined);
}

/** Must precede the hooks that refuse I/O. */
export function hookSockets(patches: Patches): void {
  // node-redis resolves its host name itself.
  patches.hook(process.getBuiltinModule("node:dns/promises"), "lookup", ({ activity, original }, host, options) =>
    host === "localhost" && activity.node?.connections && !Object(options).all
      ? new Promise((resolve) => waitIfSlow("dns.lookup", () => resolve({ address: "127.0.0.1", family: 4 })))
      : original(),
  );
  patches.hook(Socket.prototype, "connect", ({ activity, self }, ...given: unknown[]) => {
    const { node } = activity;
    const socket = self as Socket;
    const { localPort, text } = destinationOf(given);
    if (!node?.connections) throw refuseIo(activity, opensConnection, `The address is ${text}.`);
    const { routes } = node.connections;
    const route = routeTo(node.connections, localPort);
    const names = Array.from(routes.values(), ({ target }) => `\`${target}.url\``).join(" or ");
    const advice = `That is not one of the \`stores\`. Give the client ${names}, for example through the option \`env\`.`;
    if (!route) throw refuseIo(activity, `connects to ${text}`, advice);
    if ("encrypted" in socket)
      throw activity.refuse("io", "connects with TLS", "Use `tls.connect`, or turn TLS off for the search.");
    const listener = given.flat().at(-1);
    if (typeof listener === "function") socket.once("connect", listener as () => void);
    new VirtualSocket(socket, node, route).connect(localPort!);
    return socket;
  });
}
