/** Tests what TLS must not change for the commands: whom a shell trusts, what a crash loses, and what a check loads. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { createServer } from "node:tls";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { findFreeAddresses } from "../../../../src/conformance/cluster/index.ts";
import { requireProgram } from "../../../programs.ts";
import { makeKey } from "../../../unit/conformance/cluster/program.ts";
import { runProgram } from "../../../unit/conformance/cluster/run-program.ts";

const cwd = mkdtempSync(path.join(tmpdir(), "lockstep-tls-"));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

function write(name: string, text: string): string {
  writeFileSync(path.join(cwd, name), text);
  return path.join(cwd, name);
}

write(
  "burst.spec",
  `model Burst
message Hello { n: 1..6 } from A to B
network fifo capacity 6
process A as a {
  durable done: 0..6 = 0
  action burst when done < 6 { done += 1; send Hello { n: done } to b }
}
process B as b {
  volatile got: 0..6 = 0
  on Hello { got := msg.n }
}
terminal when True
`,
);
write(
  "burst.mjs",
  `const burst = [1, 2, 3, 4, 5, 6].map((n) => ({ state: { done: n }, store: { done: n }, send: { type: "Hello", n, to: "b" } }));
const A = { recover: () => ({ done: 0 }), step: (_, { type }) => (type === "burst" ? burst : undefined) };
const B = { recover: () => ({ got: 0 }), step: (_, { type, n }) => (type === "Hello" ? { state: { got: n } } : undefined) };
export default { model: "burst.spec", processes: { A, B } };`,
);

it("a crash after a write loses no earlier message that the model cannot lose", async () => {
  const preload = write(
    "kill.cjs",
    `const fs = require("node:fs");
const sync = fs.fdatasyncSync;
fs.fdatasyncSync = (file) => {
  sync(file);
  if (fs.existsSync("data/a/log") && process.argv.includes("a") && fs.readFileSync("data/a/log").includes('"done":5'))
    process.kill(process.pid, "SIGKILL");
};
require("node:module").syncBuiltinESMExports();`,
  );
  // `heal` waits until the nodes are connected.
  const script = "heal; burst a; wait 0.2; status b";
  const { output } = await runProgram(["cluster", "burst.mjs", "--data", "data", "--do", script], { cwd, preload });
  expect(output).toContain("a has ended: it exited with SIGKILL");
  expect(output).toMatch(/got\W+4/);
});

it("`--die-after` kills the process after that many effects", { tags: "slow" }, async () => {
  const code = `{ recover: () => ({}), step: (_, { type }) => (type === "start" ? [{ store: { a: 1 } }, { store: { b: 2 } }] : undefined) }`;
  write("one.spec", "model One\nprocess Node as n { volatile isOn: Bool = False }\n");
  write("one.mjs", `export default { model: "one.spec", processes: { Node: ${code} } };`);
  const [address] = await findFreeAddresses(1);
  const words = `node one.mjs --node n --peers :${address?.port} --data one/n --die-after 1`;
  expect((await runProgram(words.split(" "), { cwd })).exit).toBe("SIGKILL");
  const journal = readFileSync(path.join(cwd, "one/n/log"));
  expect(['"a":1', '"b":2'].map((field) => journal.includes(field))).toEqual([true, false]);
});

it("a shell sends nothing to a server that has a trusted certificate instead of the key", {
  tags: "slow",
}, async () => {
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 2 -subj /CN=test";
  const files = "-addext subjectAltName=IP:127.0.0.1 -out cert.pem -keyout cert-key.pem";
  execFileSync(requireProgram("openssl"), `${request} ${files}`.split(" "), { cwd, stdio: "pipe" });
  const [cert, key] = ["cert.pem", "cert-key.pem"].map((name) => readFileSync(path.join(cwd, name)));
  const received: Buffer[] = [];
  const server = createServer({ cert, key }, (socket) => {
    socket.on("error", () => {}).on("data", (bytes) => received.push(bytes));
    socket.write('{"welcome":"a"}\n');
  });
  onTestFinished(() => void server.close());
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const [other] = await findFreeAddresses(1);
  const peers = `:${(server.address() as AddressInfo).port},:${other?.port}`;
  const variables = { NODE_EXTRA_CA_CERTS: path.join(cwd, "cert.pem"), NODE_TLS_REJECT_UNAUTHORIZED: "0" };
  const words = ["cluster", "burst.mjs", "--connect", peers, "--key", makeKey(cwd).file, "--do", "status a"];
  const { output } = await runProgram([...words, "--answer-timeout", "2"], { cwd, variables });
  expect(output).toContain("the program at that address is not a Lockstep node");
  expect(received).toEqual([]);
});

it("a plain check does not load TLS", { tags: "slow" }, async () => {
  const report = `process.on("exit", () => console.error("tls", process.moduleLoadList.includes("NativeModule tls")));`;
  const { exit, errors } = await runProgram(["burst.spec", "-w", "1"], { cwd, preload: write("loaded.cjs", report) });
  expect([exit, new Set(errors.match(/^tls .*/gm))]).toEqual([0, new Set(["tls false"])]);
});
