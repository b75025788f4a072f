/** Finds the programs that integration and extended tests need. A test that lacks one fails, and names it. */
import { existsSync } from "node:fs";
import { delimiter, resolve } from "node:path";

/** Returns the path of a program in `PATH`, if it is there. `name` may also be an absolute path. */
export const findProgram = (name: string): string | undefined =>
  (process.env.PATH ?? "")
    .split(delimiter)
    .flatMap((folder) => [resolve(folder, name), resolve(folder, `${name}.exe`)])
    .find((path) => existsSync(path));

/** Returns `name`, or throws if that program is not installed. */
export function requireProgram(name: string): string {
  if (findProgram(name)) return name;
  throw new Error(
    `This test needs \`${name}\`, which is not in PATH. Install it; on Debian, run .ci/install-programs.`,
  );
}
