/** Finds the file that a program such as `node`, `tsx`, `nodemon`, `pm2` or `nest start` runs. */

import { posix } from "node:path";
import { type Program, placeOf, programsOf } from "./programs.ts";
import type { Project } from "./project.ts";

export interface NodeCommand {
  readonly program: Program;
  readonly file: string;
  /** The modules of `--require` and `--import`: packages, or paths from the root that start with a dot. */
  readonly preloads: readonly string[];
  /** The arguments after the file. */
  readonly words: readonly string[];
}

const runners =
  /^(?:node|nodemon|node-dev|tsx|ts-node(?:-dev|-esm)?|tsnd|babel-node|bun|pm2(?:-runtime|-dev)?|forever)$/;
const preloadOption = /^(?:-r|--require|--import)$/;
const optionWithValue =
  /^(?:-[weiPCdn]|--(?:watch-path|ext|ignore|exclude|include|delay|signal|config|project|tsconfig|conditions|name|env|extensions|env-file(?:-if-exists)?|(?:experimental-)?loader))$/;
/** `load` does their work itself. */
const compilers = /^(?:ts-node|tsx|tsconfig-paths|source-map-support|@swc-node|@swc|esbuild-register|jiti)(?:\/|$)/;

/** The result is `undefined` if the program is a tool, or its file does not exist. */
export function nodeCommandOf(project: Project, program: Program): NodeCommand | undefined {
  const { folder, words, env } = program;
  const name = posix.basename(words[0]!);
  const given = [...(env.NODE_OPTIONS?.match(/\S+/g) ?? []), ...words.slice(1)];
  const preloads: string[] = [];
  let path: string | undefined;
  if (name === "nest" && words[1] === "start") path = nestEntry(project, program);
  else if (words.join(" ") === "nx serve")
    path = /"main": *"([^"]+)"/.exec(project.text(posix.join(folder, "project.json")))?.[1];
  else if (!runners.test(name)) path = words[0]!.includes("/") ? words[0] : undefined;
  else {
    while (path === undefined && given.length > 0) {
      const word = given.shift()!;
      const [option, value] = word.split(/=(.*)/) as [string, string?];
      if (name === "node" && /^(?:-[ep]|--eval|--print)$/.test(option)) return undefined;
      if (preloadOption.test(option)) preloads.push(value ?? given.shift() ?? "");
      else if (optionWithValue.test(option) || (option === "--watch" && name === "nodemon")) value ?? given.shift();
      else if (!word.startsWith("-") && (name === "node" || !/^(?:watch|start)$/.test(word))) path = word;
    }
    if (name === "nodemon" && path === undefined) {
      const { exec } = project.json(posix.join(folder, "nodemon.json"));
      const last = typeof exec === "string" && programsOf(project, exec, { ...placeOf(folder), env }).at(-1);
      if (last && last.words.length > 1 && !last.words[0]!.endsWith("nodemon")) return nodeCommandOf(project, last);
      path = ".";
    }
    if (name.startsWith("pm2") && /\.config\.c?js$|\.(?:json|ya?ml)$/.test(path ?? "")) {
      const scripts = [...project.code(posix.join(folder, path!)).matchAll(/\bscript["']?: *["']?([^\s"',]+)/g)];
      path = scripts.length === 1 ? scripts[0]![1] : undefined;
    }
  }
  const file = path === undefined ? undefined : fileOf(project, posix.join(folder, path));
  if (file === undefined || /node_modules\/|\.sh$/.test(file)) return undefined;
  return {
    program,
    file,
    preloads: preloads
      .filter((one) => !compilers.test(one))
      .map((one) => (one.startsWith(".") ? `./${project.module(posix.join(folder, one)) ?? one}` : one)),
    words: runners.test(name) ? given : [],
  };
}

function fileOf(project: Project, path: string): string | undefined {
  const owner = project.packageAt(path);
  return owner ? project.mainOf(owner) : project.module(path);
}

function nestEntry(project: Project, { folder, words }: Program): string | undefined {
  const config = project.json(posix.join(folder, "nest-cli.json"));
  const { sourceRoot = "src", entryFile = "main" } = { ...config, ...Object(config.projects)[words[2] ?? ""] };
  return words.some((word) => word.startsWith("--entryFile")) ? undefined : `${sourceRoot}/${entryFile}`;
}
