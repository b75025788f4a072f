/** Checks the handshake and the frames against their model in lock-step. */
import { expect, it } from "vitest";
import * as frames from "../../../../src/conformance/cluster/network/frames.ts";
import * as handshakes from "../../../../src/conformance/cluster/network/handshake.ts";
import { lockstep, type Process, type Protocol } from "../../../../src/index.ts";
import type { Sample } from "../../../sample.ts";

export type Code = typeof handshakes & typeof frames;
type Nonce = "Invented" | { readonly Drawn: readonly [string] };

interface End {
  readonly phase: "Unused" | "Waiting" | "Proved";
  readonly role: "Caller" | "Called";
  readonly first: Nonce;
  readonly second: Nonce;
  readonly written: readonly boolean[];
  readonly read: readonly boolean[];
  /** The bytes received so far, in hexadecimal. */
  readonly received: string;
}

const key = Buffer.alloc(32, 0xee);
const magic = Buffer.from("lockstep/2 hello").toString("hex");
const hello = magic.length / 2 + 32;
const maxSize = 100;
const bytes = (hex: string) => Buffer.from(hex, "hex");
const hexOf = (buffer: Buffer, from: number, length = 32) => buffer.subarray(from, from + length).toString("hex");

/** The nonce `r3` is 32 bytes of 3, and the attacker's is all zeros. */
const nonceBytes = (nonce: Nonce) => Buffer.alloc(32, nonce === "Invented" ? 0 : Number(nonce.Drawn[0].slice(1)));
const nonceIn = (output: Buffer): Nonce => ({ Drawn: [`r${output[hello - 1]}`] });

function endOf({ handshake, FrameReader, FrameWriter }: Code): Process {
  const unused: End = {
    phase: "Unused",
    role: "Caller",
    first: "Invented",
    second: "Invented",
    written: [],
    read: [],
    received: "",
  };
  const inputsOf = ({ role, first, second }: End) => ["key1", role, first, second];
  return {
    recover: (disk) => ({ ...unused, ...disk }),
    step(end: End, input, { name, peers: to, parameters }) {
      const { type } = input;
      const next = (changes: Partial<End>, send?: object) => ({
        state: { ...end, ...changes },
        store: changes,
        send: send ? [{ to, ...send }] : [],
      });
      const run = (role: End["role"], received: string) => {
        const nonce = nonceBytes({ Drawn: [name.replace("e", "r")] });
        return handshake({ role: role === "Caller" ? "caller" : "called", key, nonce }, bytes(received));
      };
      const greeting = input.nonce && magic + nonceBytes(input.nonce).toString("hex");
      if (end.phase === "Unused" && type === "call") {
        const first = nonceIn(run("Caller", "").says);
        return next({ phase: "Waiting", first }, { type: "Hello", nonce: first });
      }
      if (end.phase === "Unused" && type === "Hello") {
        const { says } = run("Called", greeting);
        const changes = {
          phase: "Waiting",
          role: "Called",
          first: input.nonce,
          second: nonceIn(says),
          received: greeting,
        };
        const proof = { ProofMac: inputsOf(changes) };
        return next(changes, { type: "Challenge", nonce: changes.second, proof, mac: hexOf(says, hello) });
      }
      if (end.phase === "Waiting" && type === (end.role === "Caller" ? "Challenge" : "Response")) {
        const received = (greeting ?? end.received) + input.mac;
        const { kind, says } = run(end.role, received);
        if (kind !== "proved") return undefined;
        if (end.role === "Called") return next({ phase: "Proved", received });
        const proof = { ProofMac: inputsOf({ ...end, second: input.nonce }) };
        return next(
          { phase: "Proved", second: input.nonce, received },
          { type: "Response", proof, mac: hexOf(says, hello) },
        );
      }
      if (end.phase !== "Proved") return undefined;
      if (type === "write" && end.written.length < parameters.Frames) {
        const written = [...end.written, input.content];
        const writer = new FrameWriter(run(end.role, end.received).session.sending);
        const frame = written.map((content) => writer.encode(Number(content), maxSize)).at(-1);
        const tag = { FrameMac: [...inputsOf(end), written.length, input.content] };
        return next({ written }, { type: "Frame", content: input.content, tag, mac: hexOf(frame, 4) });
      }
      if (type !== "Frame" || end.read.length >= parameters.Frames) return undefined;
      const received = `${end.received}00000001${input.mac}${input.content ? "31" : "30"}`;
      const { session, used } = run(end.role, received);
      const values = [...new FrameReader(session.receiving, maxSize).push(bytes(received).subarray(used))];
      return values.includes(undefined) ? undefined : next({ read: values.map(Boolean), received });
    },
  };
}

const withoutMac = ({ mac: _, ...fields }: { mac: string }) => fields;
const labelOf = ({ proof, tag }: { proof?: object; tag?: object }) => JSON.stringify(Object.values(proof ?? tag!));

export const protocolOf = (code: Code): Protocol => ({
  model: "models/channel-handshake.spec",
  processes: { End: endOf(code) },
  messages: { Challenge: withoutMac, Response: withoutMac, Frame: withoutMac },
  forgery: ({ type, from: _, ...fields }, overheard) => {
    const all = (type === "Frame" ? ["Frame"] : ["Challenge", "Response"]).flatMap((one) => overheard(one));
    return { ...fields, mac: all.find((message) => labelOf(message) === labelOf(fields)).mac };
  },
});

export const twoEnds = { Ends: 2, Frames: 1 };
export const twoFrames = { Ends: 2, Frames: 2 };
const threeEnds = { Ends: 3, Frames: 0 };

export function handshakeConformanceTests(sample: Sample): void {
  it.each(
    sample.isExtended
      ? [
          [threeEnds, 141],
          [twoFrames, 605],
        ]
      : [[twoEnds, 69]],
  )("the handshake and the frames conform to their model for %o", async (set, pairs) => {
    const result = await lockstep(protocolOf({ ...handshakes, ...frames }), {}, { set });
    expect(result.pairs).toBe(pairs);
    expect(result.never).toEqual(set.Frames > 0 ? [] : ["write", "on Frame"]);
  });
}
