/** Describes an HTTP request as an effect: whether it can change something, which requests are of its kind, and its key. */
import { isUtf8 } from "node:buffer";
import { attempt, bytesOf, isBytes } from "../runtime/index.ts";
import type { Effect } from "../scenario/staging.ts";

export interface OutgoingRequest extends Omit<Effect, "owner"> {
  readonly host: string;
  /** Requests with the same name and key count once. */
  readonly key: string | undefined;
  /** Whether it only asks for an access token, which a service caches, or exports telemetry, which it batches. */
  readonly isHarmless: boolean;
}

/** The methods that HTTP defines as safe. */
const safeMethod = /^(?:GET|HEAD|OPTIONS|TRACE|QUERY|SEARCH|PROPFIND|REPORT)$/;
const keyHeader =
  /idempoten(?:cy|ce|t)[-_]?(?:key|token|id)$|^(?:paypal|repeatability)-request-id$|deduplication-id$|^x-line-retry-key$/i;
const keyField = /^(?:idempotency[-_]?(?:key|token)|MessageDeduplicationId)$/i;
/** Outside AWS, a client token is usually a credential. */
const awsKeyField = /^client(?:Request)?Token$/i;
/** The grants of OAuth that can be repeated. A refresh token or an authorization code may be valid only once. */
const repeatableGrant = /^(?:client_credentials|password|urn:ietf:params:oauth:grant-type:jwt-bearer)$/;
/** The endpoints of OpenTelemetry, Zipkin and Sentry. */
const telemetryPath = /^\/(?:v1\/(?:traces|metrics|logs)|api\/v2\/spans|api\/\d+\/envelope\/)$/;
const form = /^[\w%.[\]-]+=[^\s&]*(?:&[\w%.[\]-]+=[^\s&]*)*$/;

/** Bytes that are not text become hexadecimal digits. */
function textOf(body: unknown): string {
  if (!isBytes(body)) return typeof body === "object" && body !== null ? JSON.stringify(body) : String(body ?? "");
  const bytes = bytesOf(body);
  return bytes.toString(isUtf8(bytes) ? "utf8" : "hex");
}

function fieldsOf(encoded: string): Record<string, unknown> {
  const parameters = new URLSearchParams(encoded);
  const valuesOf = (name: string) =>
    parameters.getAll(name).length > 1 ? parameters.getAll(name) : parameters.get(name);
  return Object.fromEntries(Array.from(parameters.keys(), (name) => [name, valuesOf(name)]));
}

/** JSON and forms are parsed. The `id` of JSON-RPC only matches an answer to its request. */
function dataOf(text: string): unknown {
  if (form.test(text)) return fieldsOf(text);
  const withoutId = (_: string, value: unknown) =>
    Object(value).jsonrpc ? { ...Object(value), id: undefined } : value;
  const parsed = /^\s*[[{]/.test(text) ? attempt((): unknown => JSON.parse(text, withoutId)) : undefined;
  return parsed?.ok ? parsed.value : text;
}

/** The document of a GraphQL request, without its strings and comments. */
function documentIn(data: unknown): string | undefined {
  const { query } = Object(data);
  const document = typeof query === "string" ? query.replace(/"""[\s\S]*?"""|"(?:\\.|[^"\\])*"|#.*/g, " ") : "";
  return /^\s*(?:\{\s*[A-Za-z_.]|(?:query|mutation|fragment)\b[^{]*\{)/.test(document) ? document : undefined;
}

const mutation = /(?:^|\})\s*mutation\b[^{]*\{\s*(?:\w+\s*:\s*)?(\w*)/;

function isQuery(data: unknown): boolean {
  const document = documentIn(data);
  return document !== undefined && !mutation.test(document);
}

/** GraphQL, JSON-RPC and the APIs of AWS have one URL for all of their procedures. */
function procedureOf(data: unknown, headers: Readonly<Record<string, unknown>>): unknown {
  const { jsonrpc, method, Action } = Object(data);
  return mutation.exec(documentIn(data) ?? "")?.[1] ?? (jsonrpc ? method : (headers["x-amz-target"] ?? Action));
}

/** Whether a key contains about this time: in seconds or milliseconds, also in base 36, or in ISO format. */
export const containsTime = (key: string, date: number): boolean =>
  [String(date).slice(0, 8), date.toString(36).slice(0, 5), new Date(date).toISOString().slice(0, 16)].some((start) =>
    key.includes(start),
  );

/** Takes the arguments of `http.fetch`. Undefined if the request only reads. */
export function outgoingRequestOf([address, request]: readonly unknown[]): OutgoingRequest | undefined {
  const { method: given = "GET", headers, body } = Object(request);
  const method = String(given).toUpperCase();
  if (safeMethod.test(method)) return undefined;
  const data = dataOf(textOf(body));
  const batch: readonly unknown[] = Array.isArray(data) && data.length > 0 ? data : [data];
  if (batch.every(isQuery)) return undefined;
  const url = new URL(String(address), "http://localhost");
  const query = fieldsOf(url.search);
  const procedure = procedureOf(data, Object(headers));
  const nameWith = (path: string) => `${method} ${url.host}${path}${procedure ? ` ${procedure}` : ""}`;
  const fields = { ...query, ...(typeof data === "object" && data) };
  const find = (all: object, name: RegExp) => Object.entries(all).find(([one, value]) => name.test(one) && value)?.[1];
  const isForAws = find(Object(headers), /^x-amz-/i) ?? find(fields, /^Action$/);
  const key = find(Object(headers), keyHeader) ?? find(fields, keyField) ?? (isForAws && find(fields, awsKeyField));
  return {
    host: url.hostname,
    name: nameWith(url.pathname),
    kind: nameWith(url.pathname.replace(/\/(?!v\d+\b)[^/]*\d[^/]*/g, "/*")),
    content: url.search ? JSON.stringify({ query, ...(data !== "" && { body: data }) }) : textOf(data),
    // Each queue and topic has its own keys.
    key: key && JSON.stringify([key, find(fields, /^(?:QueueUrl|TopicArn)$/)]),
    isHarmless: telemetryPath.test(url.pathname) || repeatableGrant.test(String(find(fields, /^grant_?type$/i))),
  };
}
