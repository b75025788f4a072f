/** Reads the built web UI from the package's `dist/page`. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { jsonText } from "../output/report/index.ts";
import type { PageData } from "../output/view/run/index.ts";
import type { Host } from "./host.ts";

type Package = Pick<Host, "packageFolder">;

const template = "standalone.html";
const folderOf = ({ packageFolder }: Package): string => join(packageFolder, "dist", "page");
const textOf = (host: Package, name: string): string => readFileSync(join(folderOf(host), name), "utf8");

/** The contents of the playground's files by name, except for `site.json`, which depends on the user's models. */
export function pageFiles(host: Package): Map<string, string> {
  const names = readdirSync(folderOf(host)).filter((name) => name !== template);
  return new Map(names.map((name) => [name, textOf(host, name)])).set("licences.txt", textOf(host, "../licences.txt"));
}

/** A self-contained HTML file that displays `data`. */
export function pageAlone(host: Package, data: unknown): string {
  const json = jsonText(data).replaceAll("<", "\\u003c");
  return textOf(host, template).replace('id="data">', (opening) => opening + json);
}

/** Extracts the data from a self-contained HTML file. */
export const dataOfPage = (html: string): PageData => JSON.parse(/id="data">([^<]*)/.exec(html)![1]!);
