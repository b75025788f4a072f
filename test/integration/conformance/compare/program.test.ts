/**
 * Tests child programs that speak JSON Lines. Each protocol error is reported with the request, and none causes a hang.
 */
import { expect, it } from "vitest";
import { programProcess } from "../../../../src/conformance/compare/index.ts";
import type { ImplementationError } from "../../../../src/conformance/protocol/runtime/index.ts";
import { Coprocess } from "../../../../src/host/coprocess.ts";
import { splitCommand } from "../../../../src/host/program.ts";
import { type Process, program } from "../../../../src/index.ts";
import { failureOf } from "../../../unit/conformance/compare/failure.ts";

const me = { name: "server", names: {}, peers: [], nodes: {}, parameters: {} };
/** Returns the result of a `recover` call, or its error without the leading command. */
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
const logs = "write logs to stderr instead";
it.each([
  ["dies", "read line; exit 3", `exited with code 3\n${asked}`],
  ["is killed", "read line; kill -9 $$", `was killed by SIGKILL\n${asked}`],
  ["dies in the middle of its answer", "read line; printf {", `exited with code 0\n${asked}\nprinted  {`],
  ["closes its output", "read line; exec >&-; sleep 60", `closed its standard output\n${asked}`],
  ["logs", "read line; echo I am; read line", `answered with invalid JSON; ${logs}\n${asked}\nprinted  I am`],
  ["returns no initial state", "read line; echo null", `must answer with the node's initial state\n${asked}`],
  [
    "answers twice",
    'read line; printf "{}\\n[]\\n"',
    `printed something other than answers; ${logs}\n${asked}\nprinted  {}\n         []`,
  ],
  [
    "never ends its line",
    "head -c 17000000 /dev/zero | tr \\\\0 y 2>&-",
    `printed a line longer than the limit of 16 MB\n${asked}\nprinted  yyyyy`,
  ],
])("reports a program that %s", (_what, script, message) => {
  expect(outcomeOf(shell(script)).slice(0, message.length)).toBe(message);
});

it("reports a program that hangs or does not exist", () => {
  const hanging = programProcess("sleep 60", () => new Coprocess(["sleep", "60"], ".", 0.2));
  expect(outcomeOf(hanging)).toBe(`did not answer within 0.2 s\n${asked}`);
  expect(outcomeOf(program("pyton server.py"))).toContain(
    `cannot be started: command not found\n${asked}\nstderr   sh: `,
  );
});

it("detects an extra answer, even a late one", async () => {
  const stammering = shell("while read line; do echo {}; echo {}; done");
  expect(await failureOf("lock.spec", { Server: stammering })).toContain("printed something other than answers");
  const late = shell("read line; echo {}; read line; echo {}; sleep 0.2; echo {}; read line");
  expect(outcomeOf(late)).toBe("{}");
  expect(outcomeOf(late)).toBe("{}");
  expect(() => (late as Partial<Disposable>)[Symbol.dispose]?.()).toThrow("printed something other than answers");
});

it("includes the request and the trace in the report", async () => {
  const dying = shell('while read line; do case $line in *Request*) exit 3;; esac; echo "{}"; done');
  expect(
    await failureOf("lock.spec", { Server: dying }),
  ).toBe(`✗ server: \`sh -c 'while read line; do case $line in *Request*) exit 3;; esac; echo "{}"; done'\`
  exited with code 3    2 steps, shortest
  asked    {"state":{},"input":{"type":"Request","from":"c1"},"me":{"name":"server","names":{"Server":"server"},"peers":[],"nodes":{"Server":["server"],"Client":["c1","c2"]},"parameters":{"Clients":2}}}
  #  who     what happens              model  what changed, messages
  1  c1      takes a step              ask    phase: Idle → Waiting
                                              c1 ─Request→ server
  2  server  receives Request from c1  –
  within    Clients=2 · at most 1 crash (only Server), at most 4 messages in flight

✗ Server fails when checked against Lock: server: \`sh -c 'while read line; do case $line in
  *Request*) exit 3;; esac; echo "{}"; done'\` exited with code 3`);
});

it("treats null fields as absent", () => {
  const sending = shell('read line; echo "{\\"send\\": [], \\"store\\": null, \\"state\\": null}"');
  expect(sending.step({}, { type: "Request", from: "c1" }, me)).toEqual({ send: [] });
});

it("reports an answer that is not a step", () => {
  const { step } = shell('read line; echo "{\\"holder\\": 1}"');
  expect(() => step({}, { type: "Request", from: "c1" }, me)).toThrow(
    "answered with an invalid step: the result of `step` of server",
  );
});

it("rejects values that JSON cannot represent", () => {
  const { step } = shell("read line; echo {}");
  expect(() => step({ seen: new Set() }, { type: "Request", from: "c1" }, me)).toThrow("`seen` is [object Set]");
});

it("splits a command at spaces, without shell expansion", () => {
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
  expect(() => program("")).toThrow("invalid command");
});
