/** HTTP requests and responses as the data of a call, and as the bytes that Node's own client and server exchange. */
import { isUtf8 } from "node:buffer";
import { types } from "node:util";

/** Names are in lower case. Only `set-cookie` has a list of values. */
export type HeaderFields = Record<string, string | string[]>;

export interface HttpRequest {
  readonly method: string;
  readonly headers: HeaderFields;
  readonly body?: unknown;
}

/** A response, or its first part. The later parts have only a `body`. */
export interface HttpReply {
  readonly status: number;
  readonly statusText?: string;
  readonly headers: HeaderFields;
  readonly body?: unknown;
}

/** The first line and the headers of a message, and the bytes that follow them. */
export interface Head {
  readonly words: readonly string[];
  readonly headers: HeaderFields;
  readonly rest: Buffer;
}

const replyFields = new Set(["status", "statusText", "headers", "body"]);

export const isBytes = (value: unknown): boolean => ArrayBuffer.isView(value) || types.isAnyArrayBuffer(value);

export const hasNoBody = (method: string, status: number): boolean =>
  method === "HEAD" || status === 204 || status === 304;

export const networkError = (message: string, code: string): Error => Object.assign(new Error(message), { code });

export function bytesOf(body: unknown): Buffer {
  if (ArrayBuffer.isView(body)) return Buffer.from(body.buffer, body.byteOffset, body.byteLength);
  return types.isAnyArrayBuffer(body) ? Buffer.from(body) : Buffer.from(String(body ?? ""));
}

/** A body is text where that loses nothing, so that stores and traces can read it. */
export const bodyField = (bytes: Buffer): { readonly body?: string | Buffer } =>
  bytes.length === 0 ? {} : { body: isUtf8(bytes) ? bytes.toString() : bytes };

/** The response that consists of these parts, of which the first has the status and the headers. */
export const joinParts = (parts: readonly Partial<HttpReply>[]): Partial<HttpReply> =>
  Object.assign(parts[0]!, bodyField(Buffer.concat(parts.map(({ body }) => bytesOf(body)))));

/** The most that Node reads from a socket at once. */
export const readSize = 65_536;

/** The payload of one TCP segment on Ethernet. A body that fits arrives with its headers, if they were written together. */
export const segmentSize = 1460;

export const chunksOf = (bytes: Buffer): readonly Buffer[] =>
  Array.from({ length: Math.ceil(bytes.length / readSize) }, (_, at) =>
    bytes.subarray(at * readSize, (at + 1) * readSize),
  );

export const headerList = (headers: HeaderFields): [string, string][] =>
  Object.entries(headers).flatMap(([name, values]) => [values].flat().map((value): [string, string] => [name, value]));

function headerFields(list: Iterable<readonly string[]>): HeaderFields {
  const fields = new Map<string, string | string[]>();
  for (const [given, value] of list) {
    const name = given!.toLowerCase();
    const values = [fields.get(name) ?? [], value!].flat();
    fields.set(name, name === "set-cookie" ? values : values.join(name === "cookie" ? "; " : ", "));
  }
  return Object.fromEntries(fields);
}

export const withoutHeaders = (headers: HeaderFields, names: RegExp): HeaderFields =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => !names.test(name)));

/** These describe one connection, so a call does not carry them. */
export const connectionHeaders = /^(?:connection|keep-alive|transfer-encoding)$/;

function isReply(value: unknown): value is Partial<HttpReply> {
  if (typeof value !== "object" || value === null || Array.isArray(value) || isBytes(value)) return false;
  const keys = Object.keys(value);
  const { status = 200 } = value as Partial<HttpReply>;
  return keys.length > 0 && keys.every((key) => replyFields.has(key)) && typeof status === "number";
}

/** Completes what `http.fetch` has returned. A value that is no reply is the body of one with status 200. */
export function replyOf(value: unknown): HttpReply {
  const { body, status = 200, statusText, headers: given } = isReply(value) ? value : { body: value };
  const headers = headerFields(
    Symbol.iterator in Object(given) ? (given as unknown as string[][]) : headerList(given ?? {}),
  );
  if (body === undefined || isBytes(body) || hasNoBody("", status)) return { status, statusText, headers, body };
  const isText = typeof body === "string";
  headers["content-type"] ??= isText ? "text/plain;charset=UTF-8" : "application/json";
  return { status, statusText, headers, body: isText ? body : JSON.stringify(body) };
}

export function formatHead(firstLine: string, headers: HeaderFields): Buffer {
  const lines = [firstLine, ...headerList(headers).map((field) => field.join(": ")), "", ""];
  return Buffer.from(lines.join("\r\n"), "latin1");
}

export function formatMessage(firstLine: string, headers: HeaderFields, body: Buffer | undefined): Buffer {
  const all = { ...withoutHeaders(headers, connectionHeaders), ...(body && { "content-length": `${body.length}` }) };
  return Buffer.concat([formatHead(firstLine, all), ...(body ? [body] : [])]);
}

/** Reads what Node has written, and skips interim responses. Undefined while the head is incomplete. */
export function readHead(bytes: Buffer): Head | undefined {
  const end = bytes.indexOf("\r\n\r\n");
  if (end < 0) return undefined;
  const [first, ...lines] = bytes.toString("latin1", 0, end).split("\r\n");
  const rest = bytes.subarray(end + 4);
  if (/^HTTP\S+ 1\d\d/.test(first!)) return readHead(rest);
  const headers = headerFields(lines.map((line) => /^([^:]*):?[ \t]*(.*)/s.exec(line)!.slice(1)));
  return { words: first!.split(" "), headers, rest };
}

/** The body so far. One without a declared length is complete if `hasEnded`. */
export function readBody(
  { headers, rest }: Head,
  hasEnded: boolean,
): { readonly bytes: Buffer; readonly isComplete: boolean } {
  if (!/chunked/i.test(String(headers["transfer-encoding"]))) {
    const length = Number(headers["content-length"] ?? (hasEnded ? rest.length : Infinity));
    return { bytes: rest.subarray(0, length), isComplete: rest.length >= length };
  }
  const chunks: Buffer[] = [];
  for (let at = 0; ; ) {
    const start = rest.indexOf("\r\n", at) + 2;
    const size = Number.parseInt(rest.toString("latin1", at, start), 16);
    if (start < 2 || !(size > 0)) return { bytes: Buffer.concat(chunks), isComplete: size === 0 };
    chunks.push(rest.subarray(start, start + size));
    at = start + size + 2;
  }
}
