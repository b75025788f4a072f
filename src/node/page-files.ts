/** The page as the package has it: compressed, in `dist/page`. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import type { PageData } from "../output/view/run/index.ts";
import type { Host } from "./host.ts";

type Package = Pick<Host, "packageFolder">;

const folderOf = ({ packageFolder }: Package): string => join(packageFolder, "dist", "page");
const textOf = (host: Package, name: string): string =>
  brotliDecompressSync(readFileSync(join(folderOf(host), `${name}.br`))).toString();

/** All files of the playground but `site.json`, by their names. */
export function pageFiles(host: Package): Map<string, string> {
  const names = readdirSync(folderOf(host)).map((name) => name.replace(/\.br$/, ""));
  const files = new Map(names.filter((name) => name !== "alone.html").map((name) => [name, textOf(host, name)]));
  return files.set("licences.txt", readFileSync(join(folderOf(host), "../licences.txt"), "utf8"));
}

/** One file that shows `data`, and needs no other. */
export function pageAlone(host: Package, data: unknown): string {
  const json = JSON.stringify(data).replaceAll("<", "\\u003c");
  return textOf(host, "alone.html").replace('id="data">', (opening) => opening + json);
}

/** What `pageAlone` was given. */
export const dataOfPage = (html: string): PageData => JSON.parse(/id="data">([^<]*)/.exec(html)![1]!);
