/** Encodes and decodes bodies as `fetch` does, within the running step. */
import { outsideActivity } from "../step/activity.ts";
import { bytesOf, type HttpReply, isBytes } from "./messages.ts";

/** Node's own boundary is random. */
const boundary = "----formdata-lockstep-7d1c59e04b";

const tagOf = (value: unknown): string => Object.prototype.toString.call(value).slice(8, -1);
const isBlob = (value: unknown): value is Blob => /^(?:Blob|File)$/.test(tagOf(value));
const isForm = (value: unknown): value is FormData => tagOf(value) === "FormData";

/** Whether a body needs `readContent`. */
export const isStreamed = (body: unknown): boolean =>
  isBlob(body) || isForm(body) || Symbol.asyncIterator in Object(body);

export function contentTypeOf(body: unknown): string | undefined {
  if (isForm(body)) return `multipart/form-data; boundary=${boundary}`;
  if (isBlob(body)) return body.type || undefined;
  if (body instanceof URLSearchParams) return "application/x-www-form-urlencoded;charset=UTF-8";
  return body === undefined || isBytes(body) || isStreamed(body) ? undefined : "text/plain;charset=UTF-8";
}

function partsOf(form: FormData): readonly unknown[] {
  const quoted = (text: string) => `"${text.replace(/["\r\n]/g, encodeURIComponent)}"`;
  const parts: unknown[] = [];
  form.forEach((value, name) => {
    parts.push(`--${boundary}\r\nContent-Disposition: form-data; name=${quoted(name)}`);
    if (typeof value !== "string")
      parts.push(`; filename=${quoted(value.name)}\r\nContent-Type: ${value.type || "application/octet-stream"}`);
    parts.push("\r\n\r\n", typeof value === "string" ? value.replace(/\r\n?|\n/g, "\r\n") : value, "\r\n");
  });
  return [...parts, `--${boundary}--\r\n`];
}

export async function readContent(body: unknown): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const part of isForm(body) ? partsOf(body) : isBlob(body) ? [body] : (body as AsyncIterable<unknown>))
    chunks.push(bytesOf(isBlob(part) ? await outsideActivity(() => part.arrayBuffer()) : part));
  return Buffer.concat(chunks);
}

const decoders = new Map<string, "unzipSync" | "brotliDecompressSync">([
  ["gzip", "unzipSync"],
  ["x-gzip", "unzipSync"],
  ["deflate", "unzipSync"],
  ["br", "brotliDecompressSync"],
]);

export function decompressedBody({ headers, body }: HttpReply): Buffer {
  const codings = String(headers["content-encoding"]).toLowerCase().split(/, */);
  if (body === undefined || !codings.every((coding) => decoders.has(coding))) return bytesOf(body);
  const zlib = process.getBuiltinModule("node:zlib");
  return codings.reduceRight<Buffer>((bytes, coding) => zlib[decoders.get(coding)!](bytes), bytesOf(body));
}
