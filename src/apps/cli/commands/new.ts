/**
 * `new NAME` writes a small, commented model that passes its checks. `new protocol NAME` writes a folder with a model
 * and its implementation. `new service` writes a file that explores the project in the current folder.
 */

import { basename, isAbsolute, join } from "node:path";
import { shellQuote } from "../../../base/options/index.ts";
import type { Diagnostic } from "../../../base/source/index.ts";
import { errorMessage } from "../../../base/support/index.ts";
import { readSource, saveText, saveTexts } from "../../../host/files.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { Subcommand } from "../invocation/subcommand.ts";
import { serviceStarter } from "./service-starter/index.ts";

export const newModel: Subcommand = {
  declare(command, call) {
    command
      .description("Create a starter model NAME.spec, a `protocol` with code, or a file that explores your `service`")
      .argument("<name...>", "file name, with or without .spec; `protocol` followed by a folder name; or `service`")
      .action(([first = "", second, ...others]: readonly string[]) =>
        call((context) => {
          if (second === undefined) return first === "service" ? createService(context) : createModel(first, context);
          return first === "protocol" && others.length === 0
            ? createProtocol(second, context)
            : failWith(context, {
                rule: "usage",
                message: "expected `new NAME`, `new protocol NAME` or `new service`",
                hint: "`new lock` creates a model; `new protocol lock` creates a model with code",
              });
        }),
      );
  },
};

function createModel(wanted: string, context: CommandContext): ExitCode {
  const { host, printLine } = context;
  const path = wanted.endsWith(".spec") ? wanted : `${wanted}.spec`;
  const name = nameFor(basename(path, ".spec"));
  if (name === undefined) return failWith(context, invalidName(wanted, "a model"));
  if (host.kind(path) !== undefined) return failWith(context, alreadyExists(path));
  const failure = saveText(template(name), path, host);
  if (failure) return failWith(context, failure);
  printLine(`Created ${path}. Next: ${host.command} ${shellQuote(path)} --strict`);
  return exitCodes.holds;
}

/** Copies the bundled lock example under a new name. */
function createProtocol(wanted: string, context: CommandContext): ExitCode {
  const { host, printLine } = context;
  const folder = wanted.replace(/(?!^)[\\/]+$/, "");
  const file = basename(folder);
  const name = nameFor(file);
  if (name === undefined) return failWith(context, invalidName(wanted, "a protocol"));
  if (host.kind(folder) !== undefined) return failWith(context, alreadyExists(folder));
  const example = join(host.packageFolder, "examples", "lock");
  const texts = new Map<string, string>();
  for (const part of ["lock.spec", "index.mjs", "lock.test.mjs", "README.md"]) {
    const read = readSource(host, join(example, part));
    if ("diagnostic" in read) return failWith(context, read.diagnostic);
    const text = read.source.text
      .replace(/(?:\.\/)?examples\/lock(\/lock\.test\.mjs)?|\block(?=\.(?:spec|test))/g, (found, test) =>
        found === "lock"
          ? file
          : shellQuote(test ? `${folder}/${file}.test.mjs` : isAbsolute(folder) ? folder : `./${folder}`),
      )
      .replace(/^(model|#) Lock$/gm, `$1 ${name}`);
    texts.set(join(folder, part.replace(/^lock\b/, file)), text);
  }
  const failure = saveTexts(texts, host);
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
  const failure = saveText(text, serviceFile, host);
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
network unordered capacity 4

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

// \`check FILE --strict\` explores the configuration \`default\`. Add \`--all\` to check each one against its \`expect\` clause.
check default { } expect holds
check three { Clients = 3 } expect holds
`;
