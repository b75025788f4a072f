/**
 * This program's own modules, in its sources or in the package: what `import "lockstep"` gives to programs that it runs, which is
 * this very program and no other version of it, and the protocols that come along.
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

export const importOwn = (file: string): Promise<Exports> => import(pathToFileURL(file).href);

export const ownLibrary = (): Promise<Exports> => importOwn(pathOf("index"));

/** The definition of a protocol of the package. */
export function ownProtocol(name: string): string | undefined {
  const file = pathOf(join("protocols", name, "index"));
  return /^[\w-]+$/.test(name) && disk.kind(file) === "file" ? file : undefined;
}

export const ownProtocols = (): readonly string[] =>
  disk.list(join(home, "protocols")).filter((name) => ownProtocol(name) !== undefined);
