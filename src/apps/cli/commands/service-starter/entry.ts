/** Finds the file that starts a package's server. */

import { posix } from "node:path";
import { type NodeCommand, nodeCommandOf } from "./node-command.ts";
import { makeTargets, type Program, placeOf, procfileCommand, programsOf } from "./programs.ts";
import { type Package, type Project, type Question, textsOf } from "./project.ts";

export interface Entry extends NodeCommand {
  /** The script or file that names it. */
  readonly origin: string;
  /** The programs that run before it. */
  readonly before: readonly Program[];
  /** Whether its command is for development, whose variables may turn on mocks or debugging. */
  readonly isDevelopment: boolean;
}

/** By preference: a development script often has mocks, or a bundler in front. */
const startNames = ["start:prod", "start:production", "prod", "start", "serve", "server", "start:server", "run"];
const developmentNames = ["start:dev", "dev", "dev:server", "develop"];
const usualFiles = ["src/main", "src/server", "src/index", "server", "index", "src/app", "app"];
const watcher = /^(?:\S*\/)?(?:nodemon|node-dev|ts-node-dev|tsnd|pm2-dev|tsx watch)\b| --watch(?: |$)/;
const listens = /\.(?:listen|lift)\(|\bserve\(/;
export const sideJob = /migrat|seed|worker|cron/i;

/** The commands that may start the server, each with its origin. */
function startCommands(project: Project, { folder, manifest }: Package): readonly (readonly [string, string])[] {
  const [scripts, targets] = [textsOf(manifest.scripts), makeTargets(project, folder)];
  const named = (names: readonly string[]): (readonly [string, string | undefined])[] => [
    ...names.map((name) => [`the script "${name}"`, scripts.get(name) && `npm run ${name}`] as const),
    ...names.map((name) => [`the Makefile's target "${name}"`, targets.get(name)] as const),
  ];
  // An image may install the published package itself.
  const ofImage = dockerCommand(project.text(posix.join(folder, "Dockerfile"))).replaceAll(
    `node_modules/${manifest.name}/`,
    "",
  );
  return [
    ...named(startNames),
    ["the Procfile", procfileCommand(project, folder, "web")] as const,
    ["the Dockerfile", ofImage] as const,
    ...named(developmentNames),
  ].filter((one): one is readonly [string, string] => Boolean(one[1]));
}

/** The `ENTRYPOINT` and `CMD` of the last stage, with paths relative to its `WORKDIR`. */
function dockerCommand(dockerfile: string): string {
  const stage = dockerfile
    .replaceAll("\\\n", " ")
    .split(/^FROM /m)
    .at(-1)!;
  const last = (name: string): string => [...stage.matchAll(new RegExp(`^${name} +(.*)`, "gm"))].at(-1)?.[1] ?? "";
  const [entry, command] = [last("ENTRYPOINT"), last("CMD")].map((one) =>
    one.startsWith("[") ? one.match(/"(?:[^"\\]|\\.)*"/g)?.join(" ") : one,
  );
  const line = [entry, command].filter(Boolean).join(entry?.includes(".sh") ? "; " : " ");
  return last("WORKDIR") ? line.replaceAll(posix.join(last("WORKDIR"), "/"), "./") : line;
}

/** Whether a file runs the server in child processes, which a node cannot start. */
function isSupervisor(project: Project, file: string): boolean {
  const code = project.code(file);
  return code.includes("child_process") && /\bfork\(/.test(code) && !listens.test(code);
}

export function entryOf(project: Project, owner: Package): Entry | Question {
  const isServer = ({ file }: NodeCommand): boolean =>
    project.reachedFrom(file).some((one) => listens.test(project.code(one)));
  const candidates: string[] = [];
  for (const [origin, line] of startCommands(project, owner)) {
    const programs = programsOf(project, line, placeOf(owner.folder));
    const commands = programs
      .flatMap((program) => nodeCommandOf(project, program) ?? [])
      .filter(({ file }) => !isSupervisor(project, file));
    // The only program of the preferred command needs no other evidence.
    const isPlain = programs.length === 1 && candidates.length === 0;
    const main = commands.filter(({ file }) => isPlain || !sideJob.test(file));
    const servers =
      isPlain || (main.length === 1 && followsPreparations(main[0]!, programs)) ? main : main.filter(isServer);
    const [server] = servers;
    if (server && servers.every(({ file }) => file === server.file))
      return {
        ...server,
        origin,
        before: programs.slice(0, programs.indexOf(server.program)),
        isDevelopment:
          developmentNames.some((name) => origin.endsWith(`"${name}"`)) ||
          programs.some(({ words }) => watcher.test(words.join(" "))),
      };
    const shown = programs.slice(-3).map(({ words }) => `\`${words.join(" ")}\``);
    candidates.push(`${origin} runs ${shown.join(", ") || "no program"}`);
    if (server) break;
  }
  const { bin, main } = owner.manifest;
  const files = [
    ...textsOf(typeof bin === "string" ? [bin] : bin).values(),
    ...textsOf([main]).values(),
    ...usualFiles,
  ];
  const program = { ...placeOf(owner.folder), words: [] };
  const others = [...new Set(files.flatMap((file) => project.module(posix.join(owner.folder, file)) ?? []))].map(
    (file): Entry => ({
      program,
      file,
      preloads: [],
      words: [],
      before: [],
      isDevelopment: false,
      origin: "its name and its call of `listen`",
    }),
  );
  // A library's main module can reach a call of `listen` too, so only a program's imports count.
  const servers = others.filter((one) =>
    project.text(one.file).startsWith("#!") ? isServer(one) : listens.test(project.code(one.file)),
  );
  if (candidates.length === 0 && servers.length === 1) return servers[0]!;
  const question = candidates.some((one) => /`next (?:start|dev)\b/.test(one))
    ? "`explore` cannot run `next start`. Load the route handlers instead, as the manual's section on Next.js shows"
    : 'which file starts the server? Write its path, as in "./src/server.js". If it is compiled, build it first';
  return { question, candidates: [...candidates, ...others.map(({ file }) => file)] };
}

/** Whether a command comes last, after programs that only build or migrate. */
const followsPreparations = ({ program }: NodeCommand, programs: readonly Program[]): boolean =>
  programs.at(-1) === program && programs.slice(0, -1).every(({ words }) => /build|migrat|seed/.test(words.join(" ")));
