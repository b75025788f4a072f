/**
 * `new NAME`, `new protocol NAME`: a small model that passes, or one with code beside it, with comments that say what the parts are.
 */
import { basename, join } from "node:path";
import type { Diagnostic } from "../../../base/source/index.ts";
import { readSource, saveText } from "../../../node/files.ts";
import { shellWord } from "../../../node/shell-word.ts";
import { type ExitCode, exitCodes } from "../../../output/report/index.ts";
import type { CommandContext } from "../invocation/context.ts";
import type { Subcommand } from "../invocation/subcommand.ts";

export const newModel: Subcommand = {
  declare(command, call) {
    command
      .description(
        "writes a small commented model NAME.spec to start from, or with `protocol` a folder NAME with code, too",
      )
      .argument("<name...>", "the file's name, with or without .spec; or `protocol` and the folder's")
      .action(([first = "", second, ...others]: readonly string[]) =>
        call((context) => {
          if (second === undefined) return createModel(first, context);
          return first === "protocol" && others.length === 0
            ? createProtocol(second, context)
            : refuse(context, {
                rule: "usage",
                message: `\`new\` takes one name, or \`protocol\` and one`,
                hint: "`new lock` writes a model, `new protocol lock` one with code",
              });
        }),
      );
  },
};

function createModel(wanted: string, context: CommandContext): ExitCode {
  const { host, say } = context;
  const path = wanted.endsWith(".spec") ? wanted : `${wanted}.spec`;
  const name = nameFor(basename(path, ".spec"));
  if (name === undefined) return refuse(context, noName(wanted, "a model"));
  if (host.kind(path) !== undefined) return refuse(context, isThere(path));
  const failure = saveText(template(name), path, host);
  if (failure) return refuse(context, failure);
  say(`${path} written. Next: ${host.command} ${shellWord(path)}`);
  return exitCodes.holds;
}

/** The example of the package under another name. */
function createProtocol(wanted: string, context: CommandContext): ExitCode {
  const { host, say } = context;
  const folder = wanted.replace(/(?!^)[\\/]+$/, "");
  const file = basename(folder);
  const name = nameFor(file);
  if (name === undefined) return refuse(context, noName(wanted, "a protocol"));
  if (host.kind(folder) !== undefined) return refuse(context, isThere(folder));
  const example = join(host.packageFolder, "examples", "lock");
  for (const part of ["lock.spec", "index.mjs", "lock.test.mjs", "README.md"]) {
    const read = readSource(host, join(example, part));
    if ("diagnostic" in read) return refuse(context, read.diagnostic);
    const text = read.source.text
      .replaceAll("examples/lock", folder)
      .replaceAll("npx check", () => host.command)
      .replace(/\block(?=\.(?:spec|test))/g, file)
      .replace(/^(model|#) Lock$/gm, `$1 ${name}`);
    const failure = saveText(text, join(folder, part.replace(/^lock\b/, file)), host);
    if (failure) return refuse(context, failure);
  }
  say(`${folder} written. Next: node --test ${shellWord(join(folder, `${file}.test.mjs`))}`);
  return exitCodes.holds;
}

/** `LeaderElection` for `leader-election`. */
function nameFor(file: string): string | undefined {
  const words = file.split(/[^\p{L}\p{N}]+/u).filter((word) => word !== "");
  const name = words.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join("");
  return /^\p{L}/u.test(name) ? name : undefined;
}

const noName = (wanted: string, what: string): Diagnostic => ({
  rule: "usage",
  message: `\`${wanted}\` is no name for ${what}`,
  hint: "a name starts with a letter: `lock`, `leader-election`",
});

const isThere = (path: string): Diagnostic => ({
  rule: "existing-file",
  message: `\`${path}\` is there already, and was left as it is`,
});

function refuse({ tell }: CommandContext, diagnostic: Diagnostic): ExitCode {
  tell([diagnostic]);
  return exitCodes.usage;
}

const template = (name: string) => `/// A lock that a server hands out to one client at a time.
model ${name}

// Parameters have values that a configuration, or --set Clients=3, can change.
param Clients = 2

// What may be on its way. Messages can be overtaken: the network is unordered.
message Request from Client to Server
message Grant from Server to Client
message Release from Client to Server
network unordered capacity 4

// A process has fields, and code that runs atomically: handlers for messages, and actions that happen on their own.
process Server as server {
  durable holder: Option<Client> = None

  // When the guard is false, the message waits.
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

// Must hold in every state that can be reached. Drop the guard of \`on Request\` above, and see what the checker finds.
invariant OneHolder: forall a, b in Client: a.phase = Holding and b.phase = Holding => a = b

// Must be possible at all: otherwise the invariant would hold for the wrong reason.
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

// \`check FILE\` explores the configuration \`default\`; \`check FILE --all\` explores all and compares with what they expect.
check default { } expect holds
check three { Clients = 3 } expect holds
`;
