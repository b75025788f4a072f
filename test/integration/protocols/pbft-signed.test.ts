/** Tests that PBFT works with real public-key signatures, where each node can sign only with its own key. */
// @module-tag slow
import path from "node:path";
import { simulate } from "lockstep";
import { expect, it } from "vitest";
import { loadEdited } from "../../fuzz/mutation/load.ts";

const ed25519 = `
const crypto = process.getBuiltinModule("node:crypto");
const keys = {};
const keysOf = (name) => (keys[name] ??= crypto.generateKeyPairSync("ed25519"));
const bytesOf = (statement) => Buffer.from(statement.join("\\n"));
let running;
export const keyed = (code) => ({ ...code, step: (state, input, me) => ((running = me.name), code.step(state, input, me)) });
export const sign = (name, statement) =>
  name + ":" + crypto.sign(null, bytesOf(statement), keysOf(running).privateKey).toString("hex");
const isOf = (name, statement, [signer, bytes]) =>
  signer === name && crypto.verify(null, bytesOf(statement), keysOf(name).publicKey, Buffer.from(bytes, "hex"));
export const verified = (signatures, names, statement) =>
  names.flatMap((name) => signatures.find((one) => isOf(name, statement, String(one).split(":"))) ?? []);
`;

it("passes simulated runs with Byzantine nodes and Ed25519 signatures", async () => {
  const signed = await loadEdited(path.resolve(import.meta.dirname, "../../.."), "pbft", [
    ["signatures.ts", "export const sign =", `${ed25519} const formerSign =`],
    ["signatures.ts", "export function verified", "function formerVerified"],
    ["index.ts", "const pbft:", 'import { keyed } from "./signatures.ts"; const pbft:'],
    ["index.ts", "...replica,", "...keyed(replica),"],
    ["index.ts", "...client,", "...keyed(client),"],
    ["index.ts", "Replica: byzantineReplica", "Replica: keyed(byzantineReplica)"],
  ]);
  expect((await simulate(signed, { seeds: 3, sizes: [], validate: "none" })).operations).toBeGreaterThan(3);
});
