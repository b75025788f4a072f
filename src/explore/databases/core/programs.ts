/** Finds the installed programs of a database server. */
import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { type MachineOptions, ServerError } from "./server.ts";

export interface ProgramSearch {
  readonly product: string;
  /** The names of the server's program, in order of preference. */
  readonly names: readonly string[];
  /** Matches the names of its folders under Homebrew's `opt`, `/usr` and Debian's `/usr/lib/postgresql`. */
  readonly folders: RegExp;
  readonly packages: { readonly apt: string; readonly brew: string; readonly conda: string };
}

const parents = [
  "/usr/lib/postgresql",
  "/opt/homebrew/opt",
  "/usr/local/opt",
  "/home/linuxbrew/.linuxbrew/opt",
  "/usr",
];

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

/** Looks in `bin` alone, or else in PATH, the active conda environment, and the folders of packages from the newest. */
export function findProgram(
  { product, names, folders, packages }: ProgramSearch,
  { bin, env }: MachineOptions,
): string {
  if (process.platform === "win32") throw new ServerError(`a private ${product} server needs Linux or macOS; use WSL`);
  const installed = parents.filter(existsSync).flatMap((parent) =>
    readdirSync(parent)
      .filter((name) => folders.test(name))
      .sort((one, other) => other.localeCompare(one, "en", { numeric: true }))
      .map((name) => join(parent, name, "bin")),
  );
  const places =
    bin === undefined
      ? [...(env.PATH ?? "").split(delimiter), env.CONDA_PREFIX && join(env.CONDA_PREFIX, "bin"), ...installed]
      : [isFile(bin) ? dirname(bin) : bin, join(bin, "bin")];
  const paths = places.flatMap((place) => (place ? names.map((name) => join(place, name)) : []));
  const found = [...paths.filter((path) => path === bin), ...paths].find(isFile);
  // Debian's `redis-server` is a link to a program that looks at its own name.
  if (found) return join(realpathSync(dirname(found)), names.find((name) => found.endsWith(name))!);
  const command = env.CONDA_PREFIX
    ? `conda install -c conda-forge ${packages.conda}`
    : process.platform === "darwin"
      ? `brew install ${packages.brew}`
      : `sudo apt-get install ${packages.apt}`;
  const problem = bin === undefined ? "is not installed" : `is not in \`${bin}\``;
  throw new ServerError(`${product} ${problem}: run \`${command}\`, or set \`bin\` to the folder of \`${names[0]}\``);
}
