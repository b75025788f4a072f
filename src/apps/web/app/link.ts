/** A link, all in the fragment, which no host gets to see: `#file=lock.spec&check=Lock.three&at=7&text=…`. */
import type { Texts } from "../checking/protocol.ts";

export interface Permalink {
  /** The version of the format. A link without one is of version 1. */
  readonly v?: string;
  readonly file?: string;
  /** The key of a `Target`. */
  readonly check?: string;
  /** The reader's address; among states, the explorer's after a slash. */
  readonly at?: string;
  /** The file and all that it uses, packed. Without it, the file is one of the site's. */
  readonly text?: string;
}

/** Twenty times the longest model of the package; a kilobyte of link can unpack to as much. */
const mostBytes = 2 ** 20;
const mostFiles = 100;
const damaged = "Its text is damaged, or a program on the way has cut it short. Ask for it again, or for the file.";

export const readLink = (fragment: string): Permalink => Object.fromEntries(new URLSearchParams(fragment.slice(1)));

export const linkVersion = "1";

/** Why a link cannot be opened, if it is of a later format. */
export const versionProblem = ({ v = linkVersion }: Permalink): string | undefined =>
  v === linkVersion
    ? undefined
    : `It has format version ${v.slice(0, 20)}, and this Lockstep reads version ${linkVersion}. Open it with a newer Lockstep.`;

export function writeLink(link: Permalink): string {
  const parts = Object.entries(link).filter(([, value]) => value);
  return `#${new URLSearchParams(parts).toString().replaceAll("%2F", "/")}`;
}

/** `deflate` has a checksum: a link that was changed on the way does not pass for another model. */
export async function packTexts(files: Texts): Promise<string> {
  const stream = new Blob([JSON.stringify([...files])]).stream().pipeThrough(new CompressionStream("deflate"));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** The files, of which `file` is one; or a sentence about what is wrong. */
export async function unpackTexts({ file = "", text = "" }: Permalink): Promise<Texts | string> {
  try {
    const json = await inflate(atob(text.replaceAll("-", "+").replaceAll("_", "/")));
    if (json === undefined) return "It holds more than a megabyte of text. Ask for the file instead.";
    const files = new Map<string, string>(JSON.parse(json));
    const isWhole = [...files].every(([path, content]) => isPath(path) && typeof content === "string");
    return isWhole && files.size <= mostFiles && files.has(file) ? files : damaged;
  } catch {
    return damaged;
  }
}

const isPath = (path: unknown): boolean => typeof path === "string" && /^\P{C}{1,300}$/u.test(path);

async function inflate(binary: string): Promise<string | undefined> {
  let read = 0;
  // In small pieces, since each is unpacked whole before its size can be seen.
  const pieces = new ReadableStream<BufferSource>({
    pull(controller) {
      if (read >= binary.length) return controller.close();
      controller.enqueue(Uint8Array.from(binary.slice(read, read + 1024), (byte) => byte.charCodeAt(0)));
      read += 1024;
    },
  });
  const reader = pieces.pipeThrough(new DecompressionStream("deflate")).getReader();
  const chunks: BlobPart[] = [];
  for (let size = 0; size <= mostBytes; ) {
    const { value } = await reader.read();
    if (!value) return new Blob(chunks).text();
    chunks.push(value);
    size += value.length;
  }
  await reader.cancel();
  return undefined;
}
