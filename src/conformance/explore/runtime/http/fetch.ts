/** Turns `fetch` into a call of the node that the URL names, or of the store or node named `http`. */

import type { Invocation, Patches } from "../globals/patches.ts";
import { type Realm, userRealm } from "../values/realm.ts";
import { contentTypeOf, decompressedBody, isStreamed, readContent } from "./fetch-bodies.ts";
import { defaultTarget, httpMethodOf } from "./hosts.ts";
import {
  bodyField,
  type HeaderFields,
  type HttpReply,
  type HttpRequest,
  hasNoBody,
  headerList,
  isBytes,
  replyOf,
  withoutHeaders,
} from "./messages.ts";

const what = "calls `fetch`";
const maxRedirects = 20;
const redirectStatuses = [301, 302, 303, 307, 308];

const fetchFailed = (cause: unknown): Error => new (userRealm().TypeError)("fetch failed", { cause });

function responseOf({ body, status, statusText, headers }: HttpReply, url: string, redirected: boolean): Response {
  const content = [204, 205, 304].includes(status) ? null : (body as BodyInit | undefined);
  const response = new Response(content, { status, statusText, headers: headerList(headers) });
  const json = async () => userRealm().JSON.parse(await response.text());
  return Object.defineProperties(response, {
    url: { value: url },
    redirected: { value: redirected },
    json: { value: json },
  });
}

/** An aborted request may still arrive. */
const unlessAborted = (answer: Promise<unknown>, signal: AbortSignal | undefined): Promise<unknown> =>
  new Promise((resolve, reject) => {
    const abort = () => reject(signal!.reason);
    signal?.addEventListener("abort", abort, { once: true });
    answer
      .then(resolve, (cause) => reject(fetchFailed(cause)))
      .finally(() => signal?.removeEventListener("abort", abort));
  });

function redirectedRequest(request: HttpRequest, status: number, isSameOrigin: boolean): HttpRequest {
  const { method } = request;
  const headers = isSameOrigin
    ? request.headers
    : withoutHeaders(request.headers, /^(?:(?:proxy-)?authorization|cookie)$/);
  const becomesGet = status === 303 ? method !== "HEAD" : status < 303 && method === "POST";
  return becomesGet ? { method: "GET", headers: withoutHeaders(headers, /^content-/) } : { ...request, headers };
}

/** `http` gets the request as the code wrote it. A node gets it as a real server would. */
export async function virtualFetch(
  { activity }: Invocation,
  resource: Request | URL | string,
  given?: RequestInit | null,
) {
  const { network, call } = activity.requireNode(what);
  const original = resource instanceof Request ? resource : undefined;
  const init = given ?? {};
  let url = original?.url ?? String(resource);
  const isForNode = network.targetOf(url, what) !== defaultTarget;
  const signal = init.signal ?? original?.signal;
  const redirect = init.redirect ?? original?.redirect;
  const method = (init.method ?? original?.method ?? "GET").toUpperCase();
  const content = init.body ?? original?.body ?? undefined;
  if (isForNode && content !== undefined && /^(?:GET|HEAD)$/.test(method))
    throw new (userRealm().TypeError)("Request with GET/HEAD method cannot have body.");
  const headers: HeaderFields = isForNode ? { accept: "*/*", "user-agent": "node" } : {};
  new Headers(init.headers ?? original?.headers).forEach((value, name) => {
    headers[name] = value;
  });
  const type = contentTypeOf(content);
  if (type && (isForNode || isStreamed(content))) headers["content-type"] ??= type;
  let request: HttpRequest = { method, headers };
  if (isStreamed(content)) request = { ...request, body: "", ...bodyField(await readContent(content)) };
  else if (content !== undefined) {
    const isText = isForNode ? !isBytes(content) : content instanceof URLSearchParams;
    request = { ...request, body: isText ? String(content) : content };
  }

  for (let redirects = 0; ; redirects++) {
    signal?.throwIfAborted();
    const target = network.targetOf(url, what);
    if (target !== defaultTarget) url = new URL(url).href.replace(/#.*/, "");
    const value = await unlessAborted(call(target, httpMethodOf(target), [url, request]), signal);
    if (!network.hosts.isServer(target)) return responseOf(replyOf(value), url, redirects > 0);
    const reply = value as HttpReply;
    const { location } = reply.headers;
    if (!location || redirect === "manual" || !redirectStatuses.includes(reply.status)) {
      const body = hasNoBody(method, reply.status) ? undefined : decompressedBody(reply);
      return responseOf({ ...reply, body }, url, redirects > 0);
    }
    if (redirect === "error") throw fetchFailed(new Error("unexpected redirect"));
    if (redirects === maxRedirects) throw fetchFailed(new Error("redirect count exceeded"));
    const next = new URL(String(location), url);
    request = redirectedRequest(request, reply.status, next.origin === new URL(url).origin);
    url = next.href;
  }
}

export const hookFetch = (patches: Patches, realm: Realm): void => patches.hook(realm, "fetch", virtualFetch);
