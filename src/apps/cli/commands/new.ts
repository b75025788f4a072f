/**
 * `new NAME` writes a small, commented model that passes its checks. `new protocol NAME` writes a folder with a model
 * and its implementation. So does `new system NAME`, or it writes a skeleton for an existing model.
 * `new service` writes a file that explores the project in the current folder.
 */

import { basename, dirname, isAbsolute, join, relative, sep } from "node:path";
import { shellQuote } from "../../../base/options/index.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import { errorMessage } from "../../../base/support/index.ts";
import { systemSkeleton, undrivableConstruct } from "../../../conformance/system/index.ts";
import { readSource } from "../../../host/files.ts";
import { writeTexts } from "../../../host/outputs.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { Subcommand } from "../invocation/subcommand.ts";
import { serviceStarter } from "./service-starter/index.ts";
import { loadSoleModel } from "./sole-model.ts";

export const newModel: Subcommand = {
  declare(command, call) {
    command
      .description(
        "Create a starter model NAME.spec, a `system` or `protocol` with code, or a file that explores your `service`",
      )
      .argument(
        "<name...>",
        "file name, with or without .spec; `system` or `protocol` followed by a folder name; or `service`",
      )
      .action((words: readonly string[], { model }: { readonly model?: string }) =>
        call((context) => create(words, model, context)),
      );
  },
};

const usage: Diagnostic = {
  rule: "usage",
  message: "expected `new NAME`, `new system NAME [--model FILE]`, `new protocol NAME` or `new service`",
  hint: "`new lock` creates a model; `new protocol lock` creates a model with code; `new system lock.spec` creates handlers for your model",
};

function create(
  [first = "", ...rest]: readonly string[],
  model: string | undefined,
  context: CommandContext,
): ExitCode {
  if (first === "system" && (rest.length > 0 || model !== undefined)) return createSystem(rest, model, context);
  if (model !== undefined) return failWith(context, usage);
  if (first === "protocol" && rest.length === 1) return copyExample("protocol", rest[0]!, context);
  if (rest.length > 0) return failWith(context, usage);
  if (first === "system")
    context.printLine("`system` is taken as the name of a model. For a model with handlers, use `new system NAME`.");
  return first === "service" ? createService(context) : createModel(first, context);
}

function createModel(wanted: string, context: CommandContext): ExitCode {
  const { host, printLine } = context;
  const path = wanted.endsWith(".spec") ? wanted : `${wanted}.spec`;
  const name = nameFor(basename(path, ".spec"));
  if (name === undefined) return failWith(context, invalidName(wanted, "a model"));
  if (host.kind(path) !== undefined) return failWith(context, alreadyExists(path));
  const failure = writeTexts(new Map([[path, template(name)]]), "new", host);
  if (failure) return failWith(context, failure);
  printLine(`Created ${path}. Next: ${host.command} ${shellQuote(path)}`);
  return exitCodes.holds;
}

/** The model is the flag's value, an argument that ends in `.spec`, or the existing file `NAME.spec`. */
function createSystem(words: readonly string[], flag: string | undefined, context: CommandContext): ExitCode {
  const models = [...words.filter((word) => word.endsWith(".spec")), ...(flag === undefined ? [] : [flag])];
  const names = words.filter((word) => !word.endsWith(".spec"));
  if (models.length > 1 || names.length > 1) return failWith(context, usage);
  const name = names[0] ?? basename(models[0]!, ".spec");
  const model = models[0] ?? `${name}.spec`;
  return models.length > 0 || context.host.kind(model) === "file"
    ? createSkeleton(name, model, context)
    : copyExample("system", name, context);
}

/** Writes a folder with a definition and a test, or only the definition if `wanted` names a script. */
function createSkeleton(wanted: string, path: string, context: CommandContext): ExitCode {
  const { host, printLine, printDiagnostics } = context;
  const loaded = loadSoleModel(path, [], context);
  if (typeof loaded === "number") return loaded;
  const refusal = undrivableConstruct(loaded.model);
  if (refusal) {
    printDiagnostics([refusal]);
    return exitCodes.input;
  }
  if (nameFor(basename(wanted)) === undefined) return failWith(context, invalidName(wanted, "a system"));
  if (host.kind(wanted) !== undefined)
    return failWith(context, { ...alreadyExists(wanted), hint: "choose another name: `new system NAME --model FILE`" });
  const isScript = /\.m?[jt]s$/.test(wanted);
  const definition = isScript ? wanted : join(wanted, "index.mjs");
  const toModel = relative(dirname(definition), path).replaceAll(sep, "/");
  const texts = new Map([[definition, systemSkeleton(loaded.model, loaded.declaredFaults, toModel)]]);
  if (!isScript) {
    const test = readSource(host, join(host.packageFolder, "examples", "account", "account.test.mjs"));
    if ("diagnostic" in test) return failWith(context, test.diagnostic);
    texts.set(join(wanted, `${basename(wanted)}.test.mjs`), test.source.text);
  }
  const failure = writeTexts(texts, "new", host);
  if (failure) return failWith(context, failure);
  printLine(`Created ${[...texts.keys()].join(" and ")} for the model ${path}.`);
  printLine(`Replace each call of \`todo\`. Next: ${host.command} compare ${shellQuote(definition)}`);
  return exitCodes.holds;
}

/** The folder in `examples` that each starter copies, and its files of code. */
const examples = {
  protocol: { example: "lock", code: ["index.mjs"] },
  system: { example: "account", code: ["account.mjs", "index.mjs"] },
};

/** Copies a bundled example under a new name. */
function copyExample(kind: keyof typeof examples, wanted: string, context: CommandContext): ExitCode {
  const { host, printLine } = context;
  const folder = wanted.replace(/(?!^)[\\/]+$/, "");
  const file = basename(folder);
  const name = nameFor(file);
  if (name === undefined) return failWith(context, invalidName(wanted, `a ${kind}`));
  if (host.kind(folder) !== undefined) return failWith(context, alreadyExists(folder));
  const { example, code } = examples[kind];
  const stem = String.raw`\b${example}(?=\.(?:spec|test))`;
  const paths = new RegExp(String.raw`(?:\./)?examples/${example}(/${example}\.test\.mjs)?|${stem}`, "g");
  const texts = new Map<string, string>();
  for (const part of [`${example}.spec`, ...code, `${example}.test.mjs`, "README.md"]) {
    const read = readSource(host, join(host.packageFolder, "examples", example, part));
    if ("diagnostic" in read) return failWith(context, read.diagnostic);
    const text = read.source.text
      .replace(paths, (found, test) =>
        found === example
          ? file
          : shellQuote(test ? `${folder}/${file}.test.mjs` : isAbsolute(folder) ? folder : `./${folder}`),
      )
      .replace(new RegExp(`^(model|#) ${nameFor(example)}$`, "gm"), `$1 ${name}`);
    texts.set(
      join(
        folder,
        part.replace(new RegExp(stem), () => file),
      ),
      text,
    );
  }
  const failure = writeTexts(texts, "new", host);
  if (failure) return failWith(context, failure);
  printLine(`Created ${folder}. Next: node --test ${shellQuote(join(folder, `${file}.test.mjs`))}`);
  return exitCodes.holds;
}

const serviceFile = "races.mjs";

/** Only reads the project, and runs none of its code. */
function createService(context: CommandContext): ExitCode {
  const { host, printLine } = context;
  // Before there was `new service`, those words created a model. They still do where they cannot mean anything else.
  if (host.kind("package.json") === undefined) {
    printLine("There is no package.json here, so `service` is taken as the name of a model.");
    return createModel("service", context);
  }
  if (host.kind(serviceFile) !== undefined) return failWith(context, alreadyExists(serviceFile));
  const read = readSource(host, "package.json");
  if ("diagnostic" in read) return failWith(context, read.diagnostic);
  let manifest: object;
  try {
    manifest = Object(JSON.parse(read.source.text.replace(/^\uFEFF/, "")));
  } catch (problem) {
    const message = `\`package.json\` is not valid JSON: ${errorMessage(problem)}`;
    return failWith(context, { rule: "usage", message, hint: "correct it, and run the command again" });
  }
  const command = `${host.command} explore ${serviceFile}`;
  const { text, findings, hasQuestions } = serviceStarter(manifest, host, command);
  const failure = writeTexts(new Map([[serviceFile, text]]), "new", host);
  if (failure) return failWith(context, failure);
  printLine(`Created ${serviceFile} from package.json:`);
  for (const finding of findings) printLine(`  ${finding}`);
  printLine(`Fill in its two operations${hasQuestions ? ", and replace each call of `todo`" : ""}. Next: ${command}`);
  return exitCodes.holds;
}

/** Converts a file name to a model name: `leader-election` becomes `LeaderElection`. */
function nameFor(file: string): string | undefined {
  const words = file.split(/[^\p{L}\p{N}]+/u).filter((word) => word !== "");
  const name = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join("");
  return /^\p{L}/u.test(name) ? name : undefined;
}

const invalidName = (wanted: string, what: string): Diagnostic => ({
  rule: "usage",
  message: `\`${wanted}\` is not a valid name for ${what}`,
  hint: "a name must start with a letter, e.g. `lock` or `leader-election`",
});

const alreadyExists = (path: string): Diagnostic => ({
  rule: "existing-file",
  message: `\`${path}\` already exists and was not overwritten`,
});

function failWith({ printDiagnostics }: CommandContext, diagnostic: Diagnostic): ExitCode {
  printDiagnostics([diagnostic]);
  return exitCodes.usage;
}

const template = (name: string) => `/// A lock that a server grants to one client at a time.
model ${name}

// A parameter has a default, which a configuration or --set Clients=3 can override.
param Clients = 2

// The message types. The network is unordered, so messages can arrive in any order.
message Request from Client to Server
message Grant from Server to Client
message Release from Client to Server
network unordered capacity 2 * Clients

// A process has fields, message handlers, and actions that fire spontaneously. Each handler or action is atomic.
process Server as server {
  durable holder: Option<Client> = None

  // While the guard is false, the message stays in flight.
  on Request from client when holder = None {
    holder := Some(client)
    reply Grant
  }
  on Release { holder := None }
}

process Client as c[1..Clients] {
  durable phase: Idle | Waiting | Holding = Idle

  action ask when phase = Idle { phase := Waiting; send Request to server }
  on Grant { phase := Holding }
  action release when phase = Holding { phase := Idle; send Release to server }
}

// Must hold in every reachable state. Remove the guard of \`on Request\` above to see a counterexample.
invariant OneHolder: forall a, b in Client: a.phase = Holding and b.phase = Holding => a = b

// Must be true in at least one reachable state. Otherwise the invariant would hold vacuously.
reachable SomebodyHolds: exists c in Client: c.phase = Holding

// A scenario is a unit test of the model: these steps can happen, in this order.
run handover {
  c1.ask
  c2.ask
  deliver Request from c1 to server
  deliver Grant from server to c1
  expect c1.phase = Holding
  expect disabled deliver Request from c2 to server
  c1.release
  deliver Release from c1 to server
  deliver Request from c2 to server
}

// \`check FILE\` explores the configuration \`default\`. Add \`--all\` to check each one against its \`expect\` clause.
check default { } expect holds
check three { Clients = 3 } expect holds
`;
