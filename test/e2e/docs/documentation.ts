/**
 * Lists the documentation pages in the package: the README, and every `.md` file that `files` in `package.json`
 * includes.
 */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import path from "node:path";

export function documentation(): readonly string[] {
  const { files } = JSON.parse(readFileSync("package.json", "utf8")) as { readonly files: readonly string[] };
  const pages = files
    .filter(existsSync)
    .flatMap((entry) =>
      statSync(entry).isDirectory()
        ? readdirSync(entry, { recursive: true, encoding: "utf8" }).map((name) => path.join(entry, name))
        : [entry],
    )
    .filter((name) => name.endsWith(".md") && name !== "README.md");
  return ["README.md", ...pages.sort()];
}

/** Whether new users copy from the page, so that its checks must have no warning. */
export const isStartingPoint = (page: string): boolean =>
  /^(?:README\.md|docs\/tutorials\/|docs\/code\/compare\.md|docs\/tools\/ci\.md|examples\/|skills\/)/.test(page);
