/**
 * Permalinks. All data is in the URL fragment, which is never sent to the server:
 * `#file=lock.spec&check=Lock.three&at=7&text=…`.
 *
 * A link with model text is untrusted, because a browser neither limits nor reports the memory of a worker. Its model
 * is only parsed until the user runs it, then gets limits of time and memory, and is kept apart from the user's own
 * files.
 */
import type { Overrides, ResultData, SavedTrace } from "../../../output/view/index.ts";
import type { Texts } from "../checking/protocol.ts";

export interface Permalink {
  /** The format version (default: 1). */
  readonly v?: string;
  readonly file?: string;
  /** The key of a `Target`. */
  readonly check?: string;
  /** The position in the result. In the state-space view, the explorer's position follows after a slash. */
  readonly at?: string;
  /** The `fingerprint` of the result that the sender saw. */
  readonly saw?: string;
  /** The `LinkContent` as JSON, compressed with zlib and encoded as base64url. If absent, `file` names one of the site's files. */
  readonly text?: string;
}

/** What a model was opened with. */
export interface Given {
  readonly overrides?: Overrides;
  readonly trace?: SavedTrace;
}

/** The untrusted part of a link. In version 1, it is only the list of files. */
export interface LinkContent extends Given {
  /** The file and its dependencies. */
  readonly files: Texts;
  /** The watched expressions. */
  readonly watched?: readonly string[];
}

/**
 * The limit on decompressed text, about twenty times the longest bundled model. A kilobyte of link can expand to this
 * much.
 */
export const maxLinkBytes = 2 ** 20;
export const maxLinkFiles = 100;
const corruptMessage = "It is corrupt or was truncated in transit. Ask the sender for the link again, or for the file.";

export const readLink = (fragment: string): Permalink => Object.fromEntries(new URLSearchParams(fragment.slice(1)));

export const linkVersion = "2";

/** Returns an error message if the link has an unsupported format version. */
export const validateVersion = ({ v = "1" }: Permalink): string | undefined =>
  ["1", linkVersion].includes(v)
    ? undefined
    : `It has format version ${v.slice(0, 20)}, but this version of Lockstep reads only versions 1 and ${linkVersion}. Open it with a newer Lockstep.`;

export function writeLink(link: Permalink): string {
  const parts = Object.entries(link).filter(([, value]) => value);
  return `#${new URLSearchParams(parts).toString().replaceAll("%2F", "/")}`;
}

/** A short hash (FNV-1a) of a verdict and the steps of its runs. Statistics are left out, since they vary. */
export function fingerprint({ tone, verdict, runs }: ResultData): string {
  const shown = runs.map(({ title, steps }) => [title, steps.map(({ process, action }) => [process, action])]);
  const bytes = new TextEncoder().encode(JSON.stringify([tone, verdict, shown]));
  return (bytes.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5) >>> 0).toString(36);
}

const serialized = (content: LinkContent): Blob =>
  new Blob([JSON.stringify({ ...content, files: [...content.files] })]);

/** Says which limit the content exceeds, if `unpackContent` would refuse a link with it. */
export function exceededLimit(content: LinkContent): string | undefined {
  if (content.files.size > maxLinkFiles) return `${maxLinkFiles} files`;
  return serialized(content).size > maxLinkBytes ? `${maxLinkBytes / 2 ** 20} MB` : undefined;
}

/**
 * Compresses the content to base64url. `deflate` includes a checksum, so a corrupted link is not mistaken for a different
 * model.
 */
export async function packContent(content: LinkContent): Promise<string> {
  const stream = serialized(content).stream().pipeThrough(new CompressionStream("deflate"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Returns the link's content, whose files include `file`, or an error message. */
export async function unpackContent({ v = "1", file = "", text = "" }: Permalink): Promise<LinkContent | string> {
  try {
    const json = await inflate(atob(text.replaceAll("-", "+").replaceAll("_", "/")));
    if (json === undefined) return "It contains more than a megabyte of text. Ask the sender for the file instead.";
    const parsed = v === "1" ? { files: JSON.parse(json) } : JSON.parse(json);
    const { overrides, trace, watched } = parsed;
    const files = new Map<string, string>(parsed.files);
    const ofTrace = trace && [trace.name, trace.text, trace.model, trace.config ?? ""];
    const isWhole =
      [...files.keys()].every(isPath) &&
      [[...files.values()], overrides?.set, overrides?.fault, ofTrace, watched].every(isTextList);
    return isWhole && files.size <= maxLinkFiles && files.has(file)
      ? { files, overrides, trace, watched }
      : corruptMessage;
  } catch {
    return corruptMessage;
  }
}

const isTextList = (list: unknown = []): boolean => Array.isArray(list) && list.every((one) => typeof one === "string");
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
