/**
 * Permalinks. All data is in the URL fragment, which is never sent to the server:
 * `#file=lock.spec&check=Lock.three&at=7&text=…`.
 */
import type { Texts } from "../checking/protocol.ts";

export interface Permalink {
  /** The format version (default: 1). */
  readonly v?: string;
  readonly file?: string;
  /** The key of a `Target`. */
  readonly check?: string;
  /** The position in the result. In the state-space view, the explorer's position follows after a slash. */
  readonly at?: string;
  /** The file and its dependencies, compressed. If absent, `file` names one of the site's files. */
  readonly text?: string;
}

/**
 * The limit on decompressed text, about twenty times the longest bundled model. A kilobyte of link can expand to this
 * much.
 */
export const maxLinkBytes = 2 ** 20;
export const maxLinkFiles = 100;
const corruptMessage = "It is corrupt or was truncated in transit. Ask the sender for the link again, or for the file.";

export const readLink = (fragment: string): Permalink => Object.fromEntries(new URLSearchParams(fragment.slice(1)));

export const linkVersion = "1";

/** Returns an error message if the link has an unsupported format version. */
export const validateVersion = ({ v = linkVersion }: Permalink): string | undefined =>
  v === linkVersion
    ? undefined
    : `It has format version ${v.slice(0, 20)}, but this version of Lockstep reads only version ${linkVersion}. Open it with a newer Lockstep.`;

export function writeLink(link: Permalink): string {
  const parts = Object.entries(link).filter(([, value]) => value);
  return `#${new URLSearchParams(parts).toString().replaceAll("%2F", "/")}`;
}

/** Says which limit the files exceed, if `unpackTexts` would refuse a link with them. */
export function exceededLimit(files: Texts): string | undefined {
  if (files.size > maxLinkFiles) return `${maxLinkFiles} files`;
  return new Blob([JSON.stringify([...files])]).size > maxLinkBytes ? `${maxLinkBytes / 2 ** 20} MB` : undefined;
}

/**
 * Compresses files to base64url. `deflate` includes a checksum, so a corrupted link is not mistaken for a different
 * model.
 */
export async function packTexts(files: Texts): Promise<string> {
  const stream = new Blob([JSON.stringify([...files])]).stream().pipeThrough(new CompressionStream("deflate"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Returns the link's files, which include `file`, or an error message. */
export async function unpackTexts({ file = "", text = "" }: Permalink): Promise<Texts | string> {
  try {
    const json = await inflate(atob(text.replaceAll("-", "+").replaceAll("_", "/")));
    if (json === undefined) return "It contains more than a megabyte of text. Ask the sender for the file instead.";
    const files = new Map<string, string>(JSON.parse(json));
    const isWhole = [...files].every(([path, content]) => isPath(path) && typeof content === "string");
    return isWhole && files.size <= maxLinkFiles && files.has(file) ? files : corruptMessage;
  } catch {
    return corruptMessage;
  }
}

const isPath = (path: unknown): boolean => typeof path === "string" && /^\P{C}{1,300}$/u.test(path);

async function inflate(binary: string): Promise<string | undefined> {
  let read = 0;
  // Feed small chunks, because each is fully decompressed before its size can be checked.
  const pieces = new ReadableStream<BufferSource>({
    pull(controller) {
      if (read >= binary.length) return controller.close();
      controller.enqueue(Uint8Array.from(binary.slice(read, read + 1024), (byte) => byte.charCodeAt(0)));
      read += 1024;
    },
  });
  const reader = pieces.pipeThrough(new DecompressionStream("deflate")).getReader();
  const chunks: BlobPart[] = [];
  for (let size = 0; size <= maxLinkBytes; ) {
    const { value } = await reader.read();
    if (!value) return new Blob(chunks).text();
    chunks.push(value);
    size += value.length;
  }
  await reader.cancel();
  return undefined;
}
