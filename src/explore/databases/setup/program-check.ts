/**
 * Decides whether `setup` may start a program. The connections of a native program cannot be intercepted, so only these
 * start: Node programs, which load the guard; database clients, whose addresses are checked; utilities that connect to
 * nothing; shell text in which every command is one of these; and the programs that `allow` names.
 */
import { closeSync, existsSync, openSync, readSync, statSync } from "node:fs";
import { basename, delimiter, join, resolve } from "node:path";
import type { ClientEffect } from "./client-effects.ts";
import { clientRun, databaseClients, isPrismaEngine } from "./clients.ts";
import { textAt } from "./environment.ts";
import { mayReach, programRefusal, type Refusal, refusalOf, type SetupPolicy, wrappersFolder } from "./policy.ts";
import { parseShellText, type ShellCommand, type Word } from "./shell-commands.ts";

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

/** These are Node programs, although a version manager may put a native program or a shell script in their place. */
const nodePrograms = words("node nodejs npm npx yarn corepack");
const shells = words("sh bash dash ash");
/** Prisma looks for OpenSSL with `ldconfig`, `sed`, `grep` and `sort`. */
const utilities = words(`basename cat chmod cp cut date dirname echo false getconf grep gunzip gzip head ldconfig ln ls
  mkdir mktemp mv printf pwd readlink realpath rm rmdir sed seq sleep sort tail tee test touch tr true uname uniq wc
  which zcat [`);
/** tsx and drizzle-kit compile with the first. */
const compilers = words("esbuild tsc tsgo");
const builtIns = words(": [[ break continue exit for getopts return set shift type umask wait");
const variableSetters = words("declare export local read readonly typeset unset");
/** These run the command that follows them, and never a function of that name. */
const prefixes = words("command exec nohup");

/** pnpm installs each Node program as a shell script that computes its path. */
const pnpmShim = /^#!\/bin\/sh\nbasedir=.*\bexec node /s;

export const findProgram = (name: string, path = "", cwd = "."): string | undefined =>
  path
    .split(delimiter)
    .map((folder) => resolve(cwd, folder, name))
    .find(isFile);

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

/** The words of a script's `#!` line. Undefined for any other file. */
function interpreterOf(file: string): readonly string[] | undefined {
  const start = Buffer.alloc(256);
  const descriptor = openSync(file, "r");
  try {
    // npm replaces `readSync` with a version that needs all arguments.
    const length = readSync(descriptor, start, 0, start.length, 0);
    const line = /^#!(.+)/.exec(start.toString("utf8", 0, length))?.[1];
    return line?.replace(/env +-S/, "env ").match(/\S+/g) ?? undefined;
  } finally {
    closeSync(descriptor);
  }
}

const literal = (text: string): Word => ({ text, isLiteral: true });

/** The shell text that is being checked, with the name by which `allow` exempts it. */
interface Script {
  readonly name: string;
  readonly isBash: boolean;
  readonly functions: Set<string>;
}

const newScript = (name: string): Script => ({ name, isBash: name === "bash", functions: new Set() });

/** Checks one start of a program. The fields follow what its shell text does, command by command. */
export class ProgramCheck {
  readonly #policy: SetupPolicy;
  readonly #env: NodeJS.ProcessEnv;
  /** Undefined after a `cd` to a computed folder. A `cd` may be conditional, so the earlier folders remain possible. */
  #folders: readonly string[] | undefined;
  readonly #seen = new Set<string>();
  #hasSetVariables = false;
  /** Only the wrapper of `node` in `PATH` restores the guard after `NODE_OPTIONS` has been replaced. */
  #dropsPreload = false;

  constructor(policy: SetupPolicy, env: NodeJS.ProcessEnv, cwd: string) {
    this.#policy = policy;
    this.#env = env;
    this.#folders = [resolve(cwd)];
  }

  /** The reasons not to start a program. `isRelayed` says that it is a client which `relay.ts` starts. */
  *program(command: readonly string[], isRelayed = false): Generator<Refusal> {
    const [program = "", ...args] = command;
    if (!isRelayed) yield* this.#program(command.map(literal));
    else if (!this.#policy.allowed.includes(basename(program))) yield* this.#client(basename(program), args);
  }

  /** The reasons not to let the client `name` have these effects. */
  *effects(name: string, effects: Iterable<ClientEffect>): Generator<Refusal> {
    for (const effect of effects) {
      if ("shellText" in effect) yield* this.#shellText(effect.shellText, newScript(name));
      else if ("unknown" in effect)
        yield programRefusal(name, ` with ${effect.unknown}, so Lockstep cannot tell where it would connect`);
      else if (!mayReach(this.#policy, effect.address))
        yield refusalOf(`starts \`${name}\` with the address`, effect.address);
    }
  }

  /** `script` is the shell text that has the command, if there is one. */
  *#program([first, ...args]: ShellCommand, script?: Script): Generator<Refusal> {
    if (!first) return;
    const program = first.text;
    const name = basename(program);
    const isBare = !program.includes("/");
    if (this.#policy.allowed.includes(name)) return;
    if (!first.isLiteral) yield unreadable(script!.name, `computes the name of a program, \`${program}\``);
    else if (program === process.execPath || nodePrograms.has(name)) {
      const isRestored = isBare ? name !== "nodejs" : program !== process.execPath && !name.startsWith("node");
      if (this.#dropsPreload && !isRestored)
        yield programRefusal(name, " with a NODE_OPTIONS that lacks $NODE_OPTIONS, which removes the guard");
    } else if (databaseClients.includes(name) || isPrismaEngine(name)) {
      const isWrapped = isBare && existsSync(join(this.#policy.folder, wrappersFolder, name));
      if (!isWrapped) yield* this.#unwrappedClient(name, args);
    } else if (shells.has(name)) yield* this.#shell(name, args);
    else if (name === "env") {
      const command = args.slice(args[0]?.text === "--" ? 1 : 0);
      if (command[0]?.text.startsWith("-"))
        yield programRefusal(name, ` with ${command[0].text}, which removes the guard`);
      else yield* this.#program(yield* this.#afterAssignments(command, name), script ?? newScript(name));
    } else {
      const isUtility = utilities.has(name) && /^(?:(?:\/usr)?\/s?bin\/)?[^/]+$/.test(program);
      const isVersion = name === "openssl" && args[0]?.text === "version";
      if (!isUtility && !isVersion && !compilers.has(name)) yield* this.#file(program, args);
    }
  }

  /** A program that has to be identified by its content. */
  *#file(program: string, args: ShellCommand): Generator<Refusal> {
    const name = basename(program);
    const isInPath = !program.includes("/");
    const files = this.#filesOf(program, isInPath);
    if (files.length === 0) yield programRefusal(program, ", which Lockstep cannot find, and so cannot check");
    const unconfined = programRefusal(name, ", a program that Lockstep cannot confine");
    for (const file of files) {
      const interpreter = interpreterOf(file);
      if (!interpreter) yield unconfined;
      else if (!pnpmShim.test(textAt(file) ?? "")) {
        const command = [...[...interpreter, file].map(literal), ...args];
        // The user does not know what an installed script runs, such as pyenv's `python3`.
        for (const refusal of this.#program(command, newScript(name)))
          yield isInPath && refusal.isProgram ? unconfined : refusal;
      }
    }
  }

  #filesOf(path: string, isInPath: boolean): readonly string[] {
    const folders = this.#folders ?? (isInPath || path.startsWith("/") ? ["/"] : []);
    const files = folders.flatMap(
      (cwd) => (isInPath ? findProgram(path, this.#env.PATH, cwd) : resolve(cwd, path)) ?? [],
    );
    return [...new Set(files)].filter(isFile);
  }

  /** No wrapper sees its final arguments, variables and input, so they must be known now. */
  *#unwrappedClient(name: string, given: ShellCommand): Generator<Refusal> {
    const args = given.map(({ text }) => text);
    const isKnown = this.#folders && !this.#hasSetVariables && given.every(({ isLiteral }) => isLiteral);
    if (isKnown && !clientRun(name, args, this.#env, ".").readInput) yield* this.#client(name, args);
    else yield programRefusal(name, " with input that Lockstep can check only if the program is found through PATH");
  }

  *#client(name: string, args: readonly string[]): Generator<Refusal> {
    for (const cwd of this.#folders!) yield* this.effects(name, clientRun(name, args, this.#env, cwd).effects);
  }

  *#shell(name: string, args: ShellCommand): Generator<Refusal> {
    const isOption = ({ text }: Word, at: number) => /^[-+]/.test(text) || /^[-+]\w*o$/.test(args[at - 1]?.text ?? "");
    const at = args.findIndex((word, index) => !isOption(word, index));
    const has = (option: RegExp) => args.slice(0, at).some(({ text }) => option.test(text));
    if (at < 0 || has(/^-\w*[ils]|^--login/)) yield unreadable(name, "reads commands from its input or a profile");
    else if (!has(/^-\w*c/)) yield* this.#scriptFile(args[at]!, newScript(name));
    else if (args[at]!.isLiteral) yield* this.#shellText(args[at]!.text, newScript(name));
    else yield unreadable(name, "runs computed text");
  }

  *#scriptFile(path: Word, caller: Script): Generator<Refusal> {
    const name = basename(path.text);
    if (this.#policy.allowed.includes(name)) return;
    const files = path.isLiteral ? this.#filesOf(path.text, false) : [];
    if (files.length === 0) yield unreadable(caller.name, `runs \`${path.text}\`, which Lockstep cannot find`);
    for (const file of files) {
      const key = `${file} ${caller.isBash} ${this.#dropsPreload} ${this.#hasSetVariables}`;
      if (this.#seen.has(key)) continue;
      this.#seen.add(key);
      const text = textAt(file);
      if (text === undefined) yield unreadable(name, "is binary, or larger than 1 MB");
      else yield* this.#shellText(text, { ...caller, name });
    }
  }

  *#shellText(text: string, script: Script): Generator<Refusal> {
    const { commands, functions, unknown } = parseShellText(text, script.isBash);
    for (const name of functions) script.functions.add(name);
    for (const command of commands)
      yield* this.#shellCommand(yield* this.#afterAssignments(command, script.name), script);
    if (unknown) yield unreadable(script.name, `has ${unknown}`);
  }

  *#shellCommand(command: ShellCommand, script: Script): Generator<Refusal> {
    const [first, second] = command;
    const name = first?.text ?? ":";
    // `-v` is what remains of `command -v psql`.
    if (builtIns.has(name) || script.functions.has(name) || name === "-v") return;
    if (prefixes.has(name)) yield* this.#shellCommand(command.slice(1), { ...script, functions: new Set() });
    else if (variableSetters.has(name)) for (const word of command.slice(1)) yield* this.#assign(word, script.name);
    else if (name === "cd") {
      const further = second?.isLiteral ? this.#folders?.map((folder) => resolve(folder, second.text)) : undefined;
      this.#folders = further && [...new Set([...this.#folders!, ...further.filter((one) => existsSync(one))])];
    } else if (second && (name === "." || name === "source")) yield* this.#scriptFile(second, script);
    else if (second?.isLiteral && name === "trap") yield* this.#shellText(second.text, script);
    else if (/^(?:alias|case|eval|function|pushd|select|trap)$/.test(name))
      yield unreadable(script.name, `uses \`${name}\``);
    else yield* this.#program(command, script);
  }

  *#afterAssignments(command: ShellCommand, script: string): Generator<Refusal, ShellCommand> {
    const start = command.findIndex(({ text }) => !/^\w+(?:\[[\w$]+\])?\+?=/.test(text));
    for (const word of start < 0 ? command : command.slice(0, start)) yield* this.#assign(word, script);
    return start < 0 ? [] : command.slice(start);
  }

  *#assign({ text }: Word, script: string): Generator<Refusal> {
    this.#hasSetVariables = true;
    // A name that is computed, as in `export $(cat .env)`, may be NODE_OPTIONS.
    if (/^(?:NODE_OPTIONS\b|[$`])/.test(text) && !/=.*\$\{?NODE_OPTIONS\b/.test(text)) this.#dropsPreload = true;
    if (/^PATH\b/.test(text)) yield unreadable(script, "changes PATH");
  }
}

const unreadable = (name: string, reason: string): Refusal =>
  programRefusal(name, `, which ${reason}, so Lockstep cannot tell which programs would run`);
