/** Encodes and decodes bodies as `fetch` does, within the running step. */
import { tagOf } from "../../../base/support/index.ts";
import { outsideActivity } from "../step/activity.ts";
import { bytesOf, type HeaderFields } from "./messages.ts";

/** Node's own boundary is random. */
const boundary = "----formdata-lockstep-7d1c59e04b";

const isBlob = (value: unknown): value is Blob => /^(?:Blob|File)$/.test(tagOf(value));
const isForm = (value: unknown): value is FormData => tagOf(value) === "FormData";

/** Whether a body is a blob, or a form, which may contain blobs. */
export const hasBlobs = (body: unknown): boolean => isBlob(body) || isForm(body);

/** The content type of a blob or a form. Undefined for other bodies. */
export function blobTypeOf(body: unknown): string | undefined {
  if (isForm(body)) return `multipart/form-data; boundary=${boundary}`;
  return isBlob(body) ? body.type : undefined;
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

/**
 * Returns a function from the next bytes of a compressed body to the next bytes of its content. Undefined if the body is
 * not compressed. It decodes from the start each time, since a stream of `zlib` would take steps of its own.
 */
export function decompressorFor(headers: HeaderFields): ((bytes: Buffer) => Buffer) | undefined {
  const codings = String(headers["content-encoding"]).toLowerCase().split(/, */);
  if (!codings.every((coding) => decoders.has(coding))) return undefined;
  const zlib = process.getBuiltinModule("node:zlib");
  const { BROTLI_OPERATION_FLUSH, Z_SYNC_FLUSH } = zlib.constants;
  const decode = (bytes: Buffer, coding: string): Buffer =>
    zlib[decoders.get(coding)!](bytes, { finishFlush: coding === "br" ? BROTLI_OPERATION_FLUSH : Z_SYNC_FLUSH });
  const received: Buffer[] = [];
  let returned = 0;
  return (bytes) => {
    received.push(bytes);
    const added = codings.reduceRight(decode, Buffer.concat(received)).subarray(returned);
    returned += added.length;
    return added;
  };
}
