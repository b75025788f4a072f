/** The response of one request of `fetch`, whose body may still be arriving, and may break or be aborted. */
import { attempt, type NodeServices } from "../step/activity.ts";
import { userRealm } from "../values/realm.ts";
import { isBodySlow } from "./body-wait.ts";
import { closedFields, isConnectionClosed } from "./connection-errors.ts";
import { type Outgoing, startExchange } from "./exchange.ts";
import { decompressorFor } from "./fetch-bodies.ts";
import { fetchFailed } from "./fetch-request.ts";
import { chunksOf, type HttpReply, hasNoBody, headerList } from "./messages.ts";

function refuseChange(): never {
  throw new (userRealm().TypeError)("immutable");
}

/** Gives a constructed response and its clones what only `fetch` can: a URL, and headers that cannot be changed. */
function asFetched(response: Response, url: string, redirected: boolean): Response {
  const method = (value: () => unknown): PropertyDescriptor => ({ value, writable: true, configurable: true });
  for (const name of ["append", "delete", "set"]) Object.defineProperty(response.headers, name, method(refuseChange));
  const clone = response.clone.bind(response);
  return Object.defineProperties(response, {
    url: { value: url, configurable: true },
    redirected: { value: redirected, configurable: true },
    json: method(async () => userRealm().JSON.parse(await response.text())),
    clone: method(() => asFetched(clone(), url, redirected)),
  });
}

export class IncomingResponse {
  /** Resolves when the headers have arrived. */
  readonly head: Promise<HttpReply>;
  readonly #url: string;
  readonly #readUrls: Set<string>;
  readonly #signal: AbortSignal | undefined;
  readonly #closeConnection: () => void;
  readonly #unread: Buffer[] = [];
  #rejectHead!: (error: unknown) => void;
  #decompress: ((bytes: Buffer) => Buffer) | undefined;
  #hasBody = true;
  /** Whether the next read is a short wait. */
  #mayLag = false;
  #hasEnded = false;
  #failure: { readonly error: unknown } | undefined;
  /** Resumes the reader that waits for the next part. */
  #wake: (() => void) | undefined;

  /** Sends the request. */
  constructor(node: NodeServices, outgoing: Outgoing, signal: AbortSignal | undefined) {
    const { target, url, request } = outgoing;
    let resolveHead: (reply: HttpReply) => void;
    this.head = new Promise((resolve, reject) => {
      resolveHead = resolve;
      this.#rejectHead = reject;
    });
    this.#url = url;
    this.#readUrls = node.network.hosts.readUrls;
    this.#signal = signal;
    this.#closeConnection = startExchange(node, outgoing, {
      head: (reply, _, mayLag) => {
        this.#mayLag = mayLag;
        this.#hasBody = !hasNoBody(request.method, reply.status) && reply.status !== 205;
        if (node.network.hosts.isServer(target)) this.#decompress = decompressorFor(reply.headers);
        resolveHead(reply);
      },
      data: (bytes, isLast) => this.#receive(bytes, isLast),
      error: (error) => this.#break(isConnectionClosed(error) ? Object.assign(error, closedFields.fetch) : error),
    });
    signal?.addEventListener("abort", this.#abort);
  }

  /** Ends the body, and closes the connection if the response is still arriving. */
  close(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#signal?.removeEventListener("abort", this.#abort);
    this.#closeConnection();
    this.#wake?.();
  }

  toResponse({ status, statusText, headers }: HttpReply, redirected: boolean): Response {
    const body = this.#hasBody
      ? new ReadableStream({ type: "bytes", pull: (controller) => this.#pull(controller), cancel: () => this.close() })
      : null;
    const response = new Response(body, { status, statusText, headers: headerList(headers) });
    // In the versions of Node that have this field, `text()` after an abort throws an `AbortError`, whatever the reason was.
    const state = Object.getOwnPropertySymbols(response).find(({ description }) => description === "state");
    if (state && this.#signal)
      Object.defineProperty(Reflect.get(response, state), "aborted", { get: () => this.#signal!.aborted });
    return asFetched(response, this.#url, redirected);
  }

  readonly #abort = (): void => {
    this.#rejectHead(this.#signal!.reason);
    this.close();
  };

  #receive(bytes: Buffer, isLast: boolean): void {
    const decoded = attempt(() => this.#decompress?.(bytes) ?? bytes);
    if (decoded.ok) this.#unread.push(...chunksOf(decoded.value));
    else this.#break(decoded.error);
    if (isLast) this.close();
    else this.#wake?.();
  }

  #break(cause: unknown): void {
    this.#rejectHead(fetchFailed(cause));
    this.#failure = { error: new (userRealm().TypeError)("terminated", { cause }) };
    this.close();
  }

  /** A failure or an abort discards the bytes that the code has not read, even if the whole body has arrived. */
  async #pull(controller: ReadableByteStreamController): Promise<void> {
    if (this.#mayLag) {
      this.#mayLag = false;
      let resume: (() => void) | undefined;
      if (isBodySlow(() => resume?.())) await new Promise<void>((resolve) => (resume = resolve));
    }
    this.#readUrls.add(this.#url);
    while (this.#unread.length === 0 && !this.#hasEnded) await new Promise<void>((wake) => (this.#wake = wake));
    if (this.#failure) throw this.#failure.error;
    if (this.#signal?.aborted) throw this.#signal.reason;
    const chunk = this.#unread.shift();
    // The stream takes over the chunk's memory, which a `Buffer` may share with others.
    if (chunk) return controller.enqueue(new Uint8Array(chunk));
    controller.close();
    controller.byobRequest?.respond(0);
  }
}
