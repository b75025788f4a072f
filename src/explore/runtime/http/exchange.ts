/** The client's side of one HTTP request, for both `fetch` and `node:http`: makes the call, and reports its parts. */
import { AsyncResource } from "node:async_hooks";
import type { CallSite } from "../../../instrumentation/interception/index.ts";
import type { NodeServices } from "../step/activity.ts";
import { responseWatcherOf } from "./body-errors.ts";
import { httpMethodOf } from "./hosts.ts";
import { bytesOf, type HttpReply, type HttpRequest, replyOf, segmentSize } from "./messages.ts";

/** `head` is called once, and then `data` at least once. `error` can take the place of any of these calls, and is the last. */
export interface ResponseListener {
  /**
   * `isWhole` says that `reply.body` is the complete body. `data` gets those bytes in any case. `mayLag` says that they
   * could really arrive after the headers.
   */
  head(reply: HttpReply, isWhole: boolean, mayLag: boolean): void;
  data(bytes: Buffer, isLast: boolean): void;
  error(error: unknown): void;
}

export interface Outgoing {
  readonly target: string;
  readonly url: string;
  readonly request: HttpRequest;
  readonly site?: CallSite | undefined;
}

/** Returns a function that closes the connection. The listener is not called after that, but the request may still arrive. */
export function startExchange(node: NodeServices, outgoing: Outgoing, listener: ResponseListener): () => void {
  const { target, url, request, site } = outgoing;
  const { hosts } = node.network;
  const watch = responseWatcherOf(node);
  let hasHead = false;
  let isClosed = false;

  function receive(value: unknown, kind: "part" | "truncated" | "last"): void {
    if (isClosed) return;
    const reply = hosts.isServer(target) ? (value as HttpReply) : replyOf(value);
    watch?.(reply, kind === "last");
    const bytes = bytesOf(reply.body);
    // How the store `http` would write its response is unknown.
    const mayLag = kind === "last" && bytes.length > (hosts.isServer(target) ? segmentSize : 0);
    if (!hasHead) listener.head(reply, kind === "last", mayLag);
    hasHead = true;
    if (!isClosed) listener.data(kind === "truncated" ? bytes.subarray(0, bytes.length >> 1) : bytes, kind === "last");
  }

  const onPart = AsyncResource.bind((value: unknown, isTruncated: boolean) =>
    receive(value, isTruncated ? "truncated" : "part"),
  );
  node.call(target, httpMethodOf(target), [url, request], site, hosts.usesPlainCalls ? undefined : onPart).then(
    (value) => receive(value, "last"),
    (error) => isClosed || listener.error(error),
  );
  return () => {
    isClosed = true;
    node.cancel(onPart);
  };
}
