/**
 * Lists the documentation pages in the package: the README, and every `.md` file that `files` in `package.json`
 * includes.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";

export function documentation(): readonly string[] {
  const { files } = JSON.parse(readFileSync("package.json", "utf8")) as { readonly files: readonly string[] };
  const pages = files.filter(existsSync).flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((name) => name.endsWith(".md"))
      .map((name) => path.join(folder, name)),
  );
  return ["README.md", ...pages.sort()];
}
