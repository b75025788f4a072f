/** Finds the programs that a shell command runs, through scripts, Makefile targets and wrappers such as `cross-env`. */

import { posix } from "node:path";
import { type Package, type Project, textsOf } from "./project.ts";

/** Where a command runs. */
export interface Place {
  readonly folder: string;
  readonly env: Readonly<Record<string, string>>;
  /** The commands that led here. */
  readonly callers: readonly string[];
}

export interface Program extends Omit<Place, "callers"> {
  readonly words: readonly string[];
}

const maxDepth = 8;
const token = /&&|\|\||[;|&\n]|#.*|(?:"(?:[^"\\]|\\.)*"|'[^']*'|[<>](?:&| +)|[^\s;|&"'])+/g;
const wrappers =
  /^(?:cross-env(?:-shell)?|env|env-cmd|dotenv|dotenvx|npx|pnpx|exec|dumb-init|tini|export|then|else|do)$/;
const wrapperOptionWithValue = /^(?:-[efcu]|--(?:file|env-file|environments))$/;
/** Commands that neither start a server nor change a database. */
const incidental = /^(?:echo|printf|set|sleep|true|exit|rm|rimraf|mkdir|cp|tsc|if|elif|fi|done|local|[[\]{}]+)$/;

export const placeOf = (folder: string): Place => ({ folder, env: {}, callers: [] });

/** The simple commands of a line, as words. The later parts of a pipeline only format output. */
function commandsOf(line: string): readonly (readonly string[])[] {
  const commands: string[][] = [[]];
  for (const [word] of line.replaceAll("\\\n", " ").matchAll(token)) {
    if (/^(?:&&?|\|\|?|[;\n])$/.test(word)) commands.push(word === "|" ? ["true"] : []);
    else if (!/^(?:#|\d?[<>])/.test(word))
      commands.at(-1)!.push(word.replace(/"((?:[^"\\]|\\.)*)"|'([^']*)'/g, "$1$2"));
  }
  return commands;
}

/** Separates the options that take a value, drops the other options before `--`, and keeps the remaining words. */
function splitOptions(words: readonly string[], withValue: RegExp): { values: string[]; others: string[] } {
  const [values, others]: [string[], string[]] = [[], []];
  for (let at = 0; at < words.length; at++) {
    const [name, value] = words[at]!.split(/=(.*)/);
    if (name === "--") return { values, others: [...others, ...words.slice(at + 1)] };
    if (withValue.test(name!)) values.push(value ?? words[++at] ?? "");
    else if (!name!.startsWith("-")) others.push(words[at]!);
  }
  return { values, others };
}

/** The recipe of each target of a folder's Makefile. */
export function makeTargets(project: Project, folder: string): ReadonlyMap<string, string> {
  const rules = project.text(posix.join(folder, "Makefile")).matchAll(/^([\w-]+):(?!=).*((?:\n\t.*)+)/gm);
  return new Map(Array.from(rules, ([, name, recipe]) => [name!, recipe!.replace(/^\t[@-]*/gm, "").trim()]));
}

/** The command of a process type in a folder's Procfile. */
export const procfileCommand = (project: Project, folder: string, type: string): string | undefined =>
  new RegExp(`^${type}:(.+)`, "m").exec(project.text(posix.join(folder, "Procfile")))?.[1]?.trim();

export function programsOf(project: Project, line: string, start: Place): readonly Program[] {
  const caller = `${start.folder} ${line}`;
  if (start.callers.length >= maxDepth || start.callers.includes(caller)) return [];
  let place: Place = { ...start, callers: [...start.callers, caller] };
  return commandsOf(line).flatMap((command) => {
    const { words, env } = unwrap(command, place.env);
    if (words[0] === "cd") place = { ...place, folder: posix.join(place.folder, words[1] ?? ".") };
    else if (command[0] === "export") place = { ...place, env };
    else return expand(project, words, { ...place, env });
    return [];
  });
}

/** Removes assignments and wrappers from the front of a command. */
function unwrap(command: readonly string[], outer: Place["env"]): Pick<Program, "words" | "env"> {
  const [words, env] = [[...command], { ...outer }];
  for (let first = words[0]; first !== undefined; first = words[0]) {
    const [, name, value] = /^([A-Za-z]\w*)=(.*)/s.exec(first) ?? [];
    if (name) env[name] = value!;
    else if (!first.startsWith("-") && !wrappers.test(posix.basename(first))) break;
    words.splice(0, wrapperOptionWithValue.test(first) || (first === "dotenvx" && words[1] === "run") ? 2 : 1);
  }
  return { words, env };
}

function expand(project: Project, words: readonly string[], place: Place): readonly Program[] {
  const [first = "true", ...rest] = words;
  const name = posix.basename(first);
  const run = (line: string): readonly Program[] => programsOf(project, line, place);
  const itself = [{ ...place, words }];
  if (incidental.test(name)) return [];
  if (/^(?:npm|pnpm|yarn|bun)$/.test(name) || (name === "node" && rest[0] === "--run"))
    return runScript(project, rest, place) ?? itself;
  if (/^(?:concurrently|npm-run-all|run-[sp])$/.test(name)) {
    const { others } = splitOptions(rest, /^(?:-[ncp]|--names|--prefix(?:-colors)?)$/);
    return others.flatMap((one) =>
      run(name === "concurrently" ? one.replace(/^(?:npm|pnpm|yarn):/, "npm run ") : `npm run ${one}`),
    );
  }
  if (name === "make") return rest.flatMap((target) => run(makeTargets(project, place.folder).get(target) ?? ""));
  if (name === "nodemon") {
    const { values, others } = splitOptions(rest, /^(?:-x|--exec)$/);
    if (values[0]) return run([values[0], ...others.filter((word) => /\.[cm]?[jt]s$/.test(word))].join(" "));
  }
  const isShell = /^(?:ba)?sh$/.test(name);
  if (isShell && rest[0] === "-c") return run(rest[1] ?? "");
  const script = isShell || name.endsWith(".sh") ? words.find((word) => word.endsWith(".sh")) : undefined;
  const text = script && project.text(posix.join(place.folder, script));
  return text ? run(text) : itself;
}

/** Follows the arguments of a package manager. The result is `undefined` if they name an unknown package. */
function runScript(project: Project, words: readonly string[], place: Place): readonly Program[] | undefined {
  const { values, others } = splitOptions(words, /^(?:-[wCF]|--(?:prefix|cwd|dir|filter|workspace))$/);
  const target = others[0] === "workspace" ? others.splice(0, 2)[1] : values[0];
  const owner: Package | undefined =
    project.members.find(({ manifest }) => target !== undefined && manifest.name === target) ??
    project.packageAt(posix.join(place.folder, target ?? "."));
  if (!owner) return undefined;
  const [name = "", ...extra] = /^(?:run|run-script|exec)$/.test(others[0] ?? "") ? others.slice(1) : others;
  const scripts = textsOf(owner.manifest.scripts);
  const there = { ...place, folder: owner.folder };
  // Yarn and pnpm also run installed programs.
  if (!scripts.has(name)) return expand(project, name === "start" ? ["node", "server.js"] : [name, ...extra], there);
  return programsOf(project, `${scripts.get(`pre${name}`) ?? ""}\n${scripts.get(name)} ${extra.join(" ")}`, there);
}
