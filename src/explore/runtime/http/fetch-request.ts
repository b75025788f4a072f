/** Validates and consumes the arguments of `fetch` with Node's own `Request`, and turns them into the data of a call. */
import { userRealm } from "../values/realm.ts";
import { blobTypeOf, hasBlobs, readContent } from "./fetch-bodies.ts";
import { bodyField, bytesOf, type HeaderFields, type HttpRequest, isBytes, networkError } from "./messages.ts";

export interface FetchArguments {
  readonly request: Request;
  /** The body that the code has passed, or that of its `Request`. */
  readonly content: unknown;
  readonly signal: AbortSignal | undefined;
}

export const fetchFailed = (cause: unknown): Error => new (userRealm().TypeError)("fetch failed", { cause });

const clientError = (name: string, code: string, message: string): Error =>
  fetchFailed(Object.assign(networkError(message, code), { name }));

export const isStream = (body: unknown): boolean => Symbol.asyncIterator in Object(body);

/**
 * Throws what the real `fetch` rejects with. Two valid options are hidden from `Request`: a signal, on which it would leave
 * a listener until the next garbage collection, and a blob or a form, which it would read outside the step.
 */
export function readArguments(resource: Request | URL | string, init: RequestInit | null | undefined): FetchArguments {
  const { body, signal = resource instanceof Request ? resource.signal : undefined } = init ?? {};
  const hidden = {
    ...(signal instanceof AbortSignal && { signal: null }),
    ...(hasBlobs(body) && { body: new Uint8Array() }),
  };
  const options = new Proxy(hidden, {
    get: (_, key) => Reflect.get(Object.hasOwn(hidden, key) ? hidden : Object(init), key),
  });
  const request = new Request(resource, typeof (init ?? {}) === "object" ? options : init!);
  return { request, content: isStream(body) ? request.body : (body ?? request.body), signal: signal ?? undefined };
}

/**
 * The request without a body. A node gets the headers that a real server would, and the store `http` those that the code
 * has written, with the type of a blob or a form.
 */
export function headOf({ request, content }: FetchArguments, written: Headers | undefined): HttpRequest {
  const headers: HeaderFields = written ? {} : { accept: "*/*", "user-agent": "node" };
  (written ?? request.headers).forEach((value, name) => {
    if (name !== "host") headers[name] = value;
  });
  const type = blobTypeOf(content);
  if (type) headers["content-type"] ??= type;
  return { method: request.method, headers };
}

/** A promise only if the body must be read, so that other requests are sent in the order of the code. */
export function bodyOf({ content }: FetchArguments): Pick<HttpRequest, "body"> | Promise<Pick<HttpRequest, "body">> {
  if (content === null) return {};
  if (!hasBlobs(content) && !isStream(content)) return { body: isBytes(content) ? content : String(content) };
  return readContent(content).then(
    (bytes) => ({ body: "", ...bodyField(bytes) }),
    (cause) => Promise.reject(fetchFailed(cause)),
  );
}

/** Throws for what `Request` accepts, but Node's HTTP client does not send. */
export function checkSendable(url: string, { headers, body }: HttpRequest): void {
  if (!/^(?:https?|data|blob):$/.test(new URL(url).protocol)) throw fetchFailed(new Error("unknown scheme"));
  const length = Number.parseInt(String(headers["content-length"] ?? 0), 10);
  const invalid = Number.isNaN(length)
    ? "content-length"
    : ["transfer-encoding", "keep-alive", "upgrade"].find((name) => name in headers);
  if (invalid) throw clientError("InvalidArgumentError", "UND_ERR_INVALID_ARG", `invalid ${invalid} header`);
  if ("expect" in headers)
    throw clientError("NotSupportedError", "UND_ERR_NOT_SUPPORTED", "expect header not supported");
  if ("content-length" in headers && body !== undefined && length !== bytesOf(body).length)
    throw clientError(
      "RequestContentLengthMismatchError",
      "UND_ERR_REQ_CONTENT_LENGTH_MISMATCH",
      "Request body length does not match content-length header",
    );
}
