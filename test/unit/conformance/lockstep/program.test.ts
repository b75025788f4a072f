/** Programs that answer in lines of JSON, and what they do wrong: each is told with the question, and nobody waits for ever. */
import { expect, it } from "vitest";
import { programProcess } from "../../../../src/conformance/lockstep/index.ts";
import type { ImplementationError } from "../../../../src/conformance/protocol/runtime/index.ts";
import { type Process, program } from "../../../../src/index.ts";
import { Coprocess } from "../../../../src/node/coprocess.ts";
import { splitCommand } from "../../../../src/node/program.ts";
import { failureOf } from "./failure.ts";

const me = { name: "server", names: {}, peers: [], nodes: {}, parameters: {} };
/** What the first call comes to, without the command. */
const outcomeOf = (process: Process): string => {
  try {
    return JSON.stringify(process.recover({ holder: "c1" }, me));
  } catch (problem) {
    const { message, details } = problem as ImplementationError;
    return [message.replace(/^`.*?` /, ""), ...details].join("\n");
  }
};
const shell = (script: string) => program(`sh -c '${script}'`);

const asked = `asked    {"disk":{"holder":"c1"},"me":{"name":"server","names":{},"peers":[],"nodes":{},"parameters":{}}}`;
const logs = "what it logs belongs to stderr";
it.each([
  ["dies", "read line; exit 3", `has ended, with exit code 3\n${asked}`],
  ["is killed", "read line; kill -9 $$", `was ended by SIGKILL\n${asked}`],
  ["dies within its answer", "read line; printf {", `has ended, with exit code 0\n${asked}\nprinted  {`],
  ["closes its output", "read line; exec >&-; sleep 60", `has closed its standard output\n${asked}`],
  ["logs", "read line; echo I am; read line", `answers with what is no JSON; ${logs}\n${asked}\nprinted  I am`],
  ["begins with nothing", "read line; echo null", `has to answer with the state that a node begins with\n${asked}`],
  [
    "answers twice",
    'read line; printf "{}\\n[]\\n"',
    `prints more than answers; ${logs}\n${asked}\nprinted  {}\n         []`,
  ],
  [
    "never ends its line",
    "head -c 17000000 /dev/zero | tr \\\\0 y 2>&-",
    `prints a line of more than 16 MB\n${asked}\nprinted  yyyyy`,
  ],
])("tells of a program that %s", (_what, script, message) => {
  expect(outcomeOf(shell(script)).slice(0, message.length)).toBe(message);
});

it("tells of a program that does not answer, or that is not there", () => {
  const hanging = programProcess("sleep 60", () => new Coprocess(["sleep", "60"], ".", 0.2));
  expect(outcomeOf(hanging)).toBe(`has not answered for 0.2 s\n${asked}`);
  expect(outcomeOf(program("pyton server.py"))).toBe(`can't be started: there is no such program\n${asked}`);
});

it("notices an answer too many, however late it comes", async () => {
  const stammering = shell("while read line; do echo {}; echo {}; done");
  expect(await failureOf("lock.spec", { Server: stammering })).toContain("prints more than answers");
  const late = shell("read line; echo {}; read line; echo {}; sleep 0.2; echo {}; read line");
  expect(outcomeOf(late)).toBe("{}");
  expect(outcomeOf(late)).toBe("{}");
  expect(() => (late as Partial<Disposable>)[Symbol.dispose]?.()).toThrow("prints more than answers");
});

it("has the question in a card, and what was done until then", async () => {
  const dying = shell('while read line; do case $line in *Request*) exit 3;; esac; echo "{}"; done');
  expect(
    await failureOf("lock.spec", { Server: dying }),
  ).toBe(`✗ server: \`sh -c 'while read line; do case $line in *Request*) exit 3;; esac; echo "{}"; done'\` has
  ended, with exit code 3    2 steps, shortest
  #  who     what happens              model  what changed, messages
  1  c1      by itself                 ask    phase: Idle → Waiting
                                              c1 ─Request→ server
  2  server  receives Request from c1  –
  asked    {"state":{},"input":{"type":"Request","from":"c1"},"me":{"name":"server","names":{"Server":"server"},"peers":[],"nodes":{"Server":["server"],"Client":["c1","c2"]},"parameters":{"Clients":2}}}
✗ Server against Lock for Clients=2, crash ≤ 1, network ≤ 4: can't be compared
  6 pairs · 0 steps of the code`);
});

it("takes what other languages leave out as null", () => {
  const sending = shell('read line; echo "{\\"send\\": [], \\"store\\": null, \\"state\\": null}"');
  expect(sending.step({}, { type: "Request", from: "c1" }, me)).toEqual({ send: [] });
});

it("tells what is no step", () => {
  const { step } = shell('read line; echo "{\\"holder\\": 1}"');
  expect(() => step({}, { type: "Request", from: "c1" }, me)).toThrow("answers with no step: what `step` of server");
});

it("refuses what JSON can't say", () => {
  const { step } = shell("read line; echo {}");
  expect(() => step({ seen: new Set() }, { type: "Request", from: "c1" }, me)).toThrow("`seen` is [object Set]");
});

it("separates the words of a command at spaces, and sees no shell in them", () => {
  expect(splitCommand(`java  -cp "a b:c" Main --name='x y' $HOME *`)).toEqual([
    "java",
    "-cp",
    "a b:c",
    "Main",
    "--name=x y",
    "$HOME",
    "*",
  ]);
  expect([splitCommand(`python3 "server.py`), splitCommand("  ")]).toEqual([undefined, undefined]);
  expect(() => program("")).toThrow("this is no command");
});
