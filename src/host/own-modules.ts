/**
 * Locates this program's own modules, in `src` or in `dist`: the bundled protocols, and the library that user code gets
 * from `import "lockstep"`, which must be this same version.
 */
import { extname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { disk } from "./host.ts";

type Exports = Readonly<Record<string, unknown>>;

const here = fileURLToPath(import.meta.url);
/** `src/` or `dist/`. */
const home = /^.*[\\/](?:src|dist)[\\/]/.exec(here)?.[0] ?? here;
const pathOf = (name: string): string => join(home, `${name}${extname(here)}`);

export const isOwn = (file: string): boolean => file.startsWith(home);

/** Like `isOwn`, but also true of the files in `src` to which the source maps in `dist` refer. */
export const isOwnSource = (file: string): boolean => isOwn(file) || file.startsWith(join(home, "../src/"));

export const isOwnProtocolSource = (file: string): boolean => file.startsWith(join(home, "../src/protocols/"));

export const importOwn = (file: string): Promise<Exports> => import(pathToFileURL(file).href);

export const ownLibrary = (): Promise<Exports> => importOwn(pathOf("index"));

/** The definition file of a bundled protocol, if there is one of this name. */
export function ownProtocol(name: string): string | undefined {
  const file = pathOf(join("protocols", name, "index"));
  return /^[\w-]+$/.test(name) && disk.kind(file) === "file" ? file : undefined;
}

export const ownProtocols = (): readonly string[] =>
  disk.list(join(home, "protocols")).filter((name) => ownProtocol(name) !== undefined);
