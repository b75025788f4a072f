/** Finds the errors that GraphQL and JSON-RPC report in the body of a response, usually with the HTTP status 200. */
import { attempt, type NodeServices } from "../step/activity.ts";
import { decompressorFor } from "./fetch-bodies.ts";
import { bytesOf, type HttpReply } from "./messages.ts";

/** An error for one request. A batch can have several. */
export interface BodyError {
  readonly protocol: "GraphQL" | "JSON-RPC";
  /** The distinct codes, or an empty text. Messages are left out, because they often contain generated values. */
  readonly code: string;
}

/** The latest complete response that a node has received. */
export interface LastResponse {
  status?: number | undefined;
  errors?: readonly BodyError[];
}

const hasOnly = (value: object, ...names: readonly string[]): boolean =>
  Object.keys(value).every((name) => names.includes(name));

const codeOf = (codes: readonly unknown[]): string =>
  [...new Set(codes.flatMap((code) => (typeof code === "string" || typeof code === "number" ? `${code}` : [])))]
    .sort()
    .join(", ");

/** Other APIs have fields named `errors` and `error` too, so the rest of the value must fit the protocol. */
function errorOf(value: unknown): readonly BodyError[] {
  const fields = Object(value);
  const { errors, error } = fields;
  if (
    error &&
    ("jsonrpc" in fields || (fields.result === null && "id" in fields && hasOnly(fields, "id", "result", "error")))
  )
    return [{ protocol: "JSON-RPC", code: codeOf([error.code]) }];
  if (!Array.isArray(errors) || errors.length === 0 || errors.some((one) => typeof one?.message !== "string"))
    return [];
  const isGraphql =
    hasOnly(fields, "data", "errors", "extensions") ||
    ("data" in fields && errors.some((one) => one.locations || one.extensions || Array.isArray(one.path)));
  return isGraphql
    ? [{ protocol: "GraphQL", code: codeOf(errors.map((one) => one.extensions?.code ?? one.code)) }]
    : [];
}

/** `body` is parsed JSON, or its text. */
export function bodyErrorsOf(body: unknown): readonly BodyError[] {
  if (typeof body !== "string") return Array.isArray(body) ? body.flatMap(errorOf) : errorOf(body);
  const parsed =
    /^\s*[[{]/.test(body) && body.includes('"error') ? attempt((): unknown => JSON.parse(body)) : undefined;
  return parsed?.ok ? bodyErrorsOf(parsed.value) : [];
}

/** `parts` make up one response. */
export function replyErrorsOf(parts: readonly HttpReply[]): readonly BodyError[] {
  const bytes = Buffer.concat(parts.map(({ body }) => bytesOf(body)));
  const text = attempt(() => String(decompressorFor(parts[0]!.headers)?.(bytes) ?? bytes));
  return text.ok ? bodyErrorsOf(text.value) : [];
}

const watched = new WeakMap<NodeServices, LastResponse>();

/** Returns a record that follows the responses to a node, even if its code reads their bodies or discards them. */
export function watchResponses(node: NodeServices): LastResponse {
  const last = {};
  watched.set(node, last);
  return last;
}

/** Returns the function that gets each part of one response. Undefined unless the node is watched. */
export function responseWatcherOf(node: NodeServices): ((part: HttpReply, isLast: boolean) => void) | undefined {
  const last = watched.get(node);
  if (!last) return undefined;
  const parts: HttpReply[] = [];
  last.status = undefined;
  return (part, isLast) => {
    parts.push(part);
    if (isLast) Object.assign(last, { status: parts[0]!.status, errors: replyErrorsOf(parts.splice(0)) });
  };
}
