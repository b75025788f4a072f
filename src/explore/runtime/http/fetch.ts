/** Turns `fetch` into a call of the node that the URL names, or of the store or node named `http`. */

import { callerSite } from "../errors/source-lines.ts";
import type { Invocation, Patches } from "../globals/patches.ts";
import { attempt, outsideActivity } from "../step/activity.ts";
import type { Realm } from "../values/realm.ts";
import { bodyOf, checkSendable, fetchFailed, headOf, isStream, readArguments } from "./fetch-request.ts";
import { IncomingResponse } from "./fetch-response.ts";
import { defaultTarget } from "./hosts.ts";
import { type HttpRequest, withoutHeaders } from "./messages.ts";

const what = "calls `fetch`";
const maxRedirects = 20;
const redirectStatuses = [301, 302, 303, 307, 308];
const bodyHeaders = /^content-(?:encoding|language|length|location|type)$/;

/** The `Request` of each signal. A request's signal follows its controller only until the request is garbage collected. */
const signalOwners = new WeakMap<AbortSignal, Request>();

const unlessAborted = <Value>(work: Promise<Value>, signal: AbortSignal | undefined): Promise<Value> =>
  new Promise((resolve, reject) => {
    const abort = () => reject(signal!.reason);
    signal?.addEventListener("abort", abort);
    work.then(resolve, reject).finally(() => signal?.removeEventListener("abort", abort));
  });

/** Throws for a `Location` that the real `fetch` does not follow. The header's bytes are UTF-8. */
function redirectedUrl(location: string, base: string): URL {
  const parsed = attempt(() => new URL(Buffer.from(location, "latin1").toString(), base));
  if (!parsed.ok) throw fetchFailed(parsed.error);
  const { protocol, username, password } = parsed.value;
  if (!/^https?:$/.test(protocol)) throw fetchFailed(new Error("URL scheme must be a HTTP(S) scheme"));
  if (username || password) throw fetchFailed(new Error('cross origin not allowed for request mode "cors"'));
  return parsed.value;
}

function redirectedRequest(request: HttpRequest, status: number, isSameOrigin: boolean): HttpRequest {
  const { method } = request;
  const headers = isSameOrigin
    ? request.headers
    : withoutHeaders(request.headers, /^(?:(?:proxy-)?authorization|cookie)$/);
  const becomesGet = status === 303 ? method !== "HEAD" : status < 303 && method === "POST";
  return becomesGet ? { method: "GET", headers: withoutHeaders(headers, bodyHeaders) } : { ...request, headers };
}

/** `http` gets the URL and the headers as the code wrote them. A node gets them as a real server would. */
export async function virtualFetch(
  { activity, original: fetchForReal }: Invocation,
  resource: Request | URL | string,
  init?: RequestInit | null,
): Promise<Response> {
  const node = activity.requireNode(what);
  const { network } = node;
  const given = readArguments(resource, init);
  const { signal } = given;
  const { redirect } = given.request;
  const original = resource instanceof Request ? resource : undefined;
  if (original) signalOwners.set(original.signal, original);
  if (signal?.aborted) throw signal.reason;
  let url = original?.url ?? String(resource);
  // Such a URL holds its own content.
  if (/^data:/i.test(url)) return fetchForReal() as Promise<Response>;
  const isForNode = network.targetOf(url, what) !== defaultTarget;
  const head = headOf(given, isForNode ? undefined : new Headers(init?.headers ?? original?.headers));
  const body = bodyOf(given);
  // After the body has been read, the stack has no line of the user's.
  const site = "then" in body && !activity.isReplay ? outsideActivity(callerSite) : undefined;
  let request: HttpRequest = { ...head, ...("then" in body ? await unlessAborted(body, signal) : body) };

  for (let redirects = 0; ; redirects++) {
    if (signal?.aborted) throw signal.reason;
    checkSendable(url, request);
    const target = network.targetOf(url, what);
    if (target !== defaultTarget) url = new URL(url).href.replace(/#.*/, "");
    const incoming = new IncomingResponse(
      node,
      { target, url, request, site: redirects === 0 ? site : undefined },
      signal,
    );
    const reply = await incoming.head;
    const { location } = reply.headers;
    const isRedirect =
      location !== undefined && redirectStatuses.includes(reply.status) && network.hosts.isServer(target);
    if (!isRedirect || redirect === "manual") return incoming.toResponse(reply, redirects > 0);
    incoming.close();
    if (redirect === "error") throw fetchFailed(new Error("unexpected redirect"));
    if (redirects === maxRedirects) throw fetchFailed(new Error("redirect count exceeded"));
    // A stream cannot be sent again. Node gives no reason either.
    if (reply.status !== 303 && "body" in request && isStream(init?.body)) throw fetchFailed(new Error());
    const next = redirectedUrl(String(location), url);
    request = redirectedRequest(request, reply.status, next.origin === new URL(url).origin);
    url = next.href;
  }
}

export const hookFetch = (patches: Patches, realm: Realm): void => patches.hook(realm, "fetch", virtualFetch);
