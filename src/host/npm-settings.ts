/**
 * Finds the settings that npm has read from its command line. npm exports them to the command that it runs, together
 * with those from its files and its own environment, so the latter are subtracted.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

type Environment = Readonly<Record<string, string | undefined>>;

/** By the name of the option, without dashes in front. npm exports `false` as "", and a list with blank lines in it. */
type NpmSettings = ReadonlyMap<string, string>;

const prefix = "npm_config_";

const npmVariable = (name: string): string => prefix + name.replaceAll("-", "_");

export function npmCommandLineSettings(environment: Environment, read = readOrEmpty): NpmSettings {
  const { npm_config_globalconfig, npm_config_userconfig, npm_config_local_prefix = "." } = environment;
  const files = [npm_config_globalconfig, npm_config_userconfig, join(npm_config_local_prefix, ".npmrc")];
  const configured = new Map(files.flatMap((path) => (path ? entriesOf(read(path)) : [])));
  const inherited = environmentOfNpm(read);
  const settings = new Map<string, string>();
  for (const [variable, value = ""] of Object.entries(environment)) {
    if (!variable.startsWith(prefix) || inherited.includes(`${variable}=${value}`)) continue;
    if (configured.has(variable) && (configured.get(variable) ?? value) === value) continue;
    settings.set(variable.slice(prefix.length).replaceAll("_", "-"), value);
  }
  return settings;
}

/** The variables that an `.npmrc` sets. The value is undefined unless it is a plain word, since npm may expand it. */
const entriesOf = (text: string): readonly (readonly [variable: string, value: string | undefined])[] =>
  [...text.matchAll(/^\s*([\w-]+)(.*)/gm)].map(([, name = "", rest = ""]) => [
    npmVariable(name.toLowerCase()),
    /^\s*=\s*(\w+)\s*$/.exec(rest)?.[1]?.replace(/^(?:false|null)$/, ""),
  ]);

/** The `NAME=value` entries with which npm was started. Only Linux tells. A shell may stand between npm and this process. */
function environmentOfNpm(read: (path: string) => string): readonly string[] {
  const grandparent = /^PPid:\s*(\d+)/m.exec(read(`/proc/${process.ppid}/status`))?.[1];
  const npm = [process.ppid, grandparent].find((id) => id && read(`/proc/${id}/cmdline`).startsWith("npm "));
  return npm ? read(`/proc/${npm}/environ`).split("\0") : [];
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}
