/** Turns `fetch` into a call of the store or node named `http`. */
import { types } from "node:util";
import { type Realm, userRealm } from "../values/realm.ts";
import type { Invocation, Patches } from "./patches.ts";

/** What `http.fetch` returns. Any other value is the body of a response with status 200. */
interface Reply {
  readonly status?: number;
  readonly statusText?: string;
  readonly headers?: Record<string, string>;
  readonly body?: unknown;
}

const replyFields = new Set(["status", "statusText", "headers", "body"]);
const isBytes = (value: unknown): boolean => ArrayBuffer.isView(value) || types.isAnyArrayBuffer(value);

function isReply(value: unknown): value is Reply {
  if (typeof value !== "object" || value === null || Array.isArray(value) || isBytes(value)) return false;
  const keys = Object.keys(value);
  const { status = 200 } = value as Reply;
  return keys.length > 0 && keys.every((key) => replyFields.has(key)) && typeof status === "number";
}

function responseOf(value: unknown, url: string): Response {
  const { body, status = 200, statusText, headers }: Reply = isReply(value) ? value : { body: value };
  const init = { status, statusText, headers };
  const response =
    body === undefined || [204, 205, 304].includes(status)
      ? new Response(null, init)
      : typeof body === "string" || isBytes(body)
        ? new Response(body as BodyInit, init)
        : Response.json(body, init);
  const json = async () => userRealm().JSON.parse(await response.text());
  return Object.defineProperties(response, { url: { value: url }, json: { value: json } });
}

export async function virtualFetch(
  { activity }: Invocation,
  resource: Request | URL | string,
  given?: RequestInit | null,
) {
  const node = activity.requireNode("calls `fetch`");
  if (!node.targets.includes("http"))
    throw activity.refuse(
      "io",
      "calls `fetch`",
      "Add a store named `http` whose method `fetch(url, { method, headers, body })` returns `{ status, headers, body }`.",
    );
  const request = resource instanceof Request ? resource : undefined;
  const init = given ?? {};
  const url = request?.url ?? String(resource);
  const signal = init.signal ?? request?.signal;
  signal?.throwIfAborted();
  const method = (init.method ?? request?.method ?? "GET").toUpperCase();
  const headers: Record<string, string> = {};
  new Headers(init.headers ?? request?.headers).forEach((value, name) => {
    headers[name] = value;
  });
  const content = init.body ?? (request?.body ? await request.text() : undefined);
  const body = content instanceof URLSearchParams ? String(content) : content;
  const answer = node.call("http", "fetch", [url, { method, headers, ...(body === undefined ? {} : { body }) }]);
  const value = await new Promise((resolve, reject) => {
    // An aborted request may still arrive.
    const abort = () => reject(signal!.reason);
    signal?.addEventListener("abort", abort, { once: true });
    answer
      .then(resolve, (cause) => reject(new (userRealm().TypeError)("fetch failed", { cause })))
      .finally(() => signal?.removeEventListener("abort", abort));
  });
  return responseOf(value, url);
}

export const hookFetch = (patches: Patches, realm: Realm): void => patches.hook(realm, "fetch", virtualFetch);
