/**
 * Tests the handshake. Two parties with the same key agree on a session however the bytes are split; a party without
 * the key fails, even with recorded messages.
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  type HandshakeParams,
  handshake,
  type Progress,
  type Role,
} from "../../../../src/conformance/cluster/network/handshake.ts";

const bytes = fc.uint8Array({ minLength: 32, maxLength: 32 });
const paramsOf = (role: Role, key: Uint8Array, nonce: Uint8Array): HandshakeParams => ({ role, key, nonce });
const sides = (key: Uint8Array, one: Uint8Array, two: Uint8Array) =>
  [paramsOf("caller", key, one), paramsOf("called", key, two)] as const;
const sentBy = (progress: Progress) => ("says" in progress ? progress.says : Buffer.alloc(0));

/** Runs the handshake to its end. `change` can modify the bytes in transit. */
function runHandshake(
  caller: HandshakeParams,
  called: HandshakeParams,
  change = (words: Buffer, _from: Role) => words,
) {
  let [one, two]: [Progress, Progress] = [handshake(caller, Buffer.alloc(0)), handshake(called, Buffer.alloc(0))];
  for (let turn = 0; turn < 4 && one.kind !== "refused"; turn++) {
    two = handshake(called, change(sentBy(one), "caller"));
    if (two.kind === "refused") break;
    one = handshake(caller, change(sentBy(two), "called"));
  }
  return [one, two] as const;
}

describe("two parties with the same key", () => {
  it("agree on a session with a key for each direction", () => {
    fc.assert(
      fc.property(bytes, bytes, bytes, (key, nonce, other) => {
        const [one, two] = runHandshake(...sides(key, nonce, other));
        if (one.kind !== "proved" || two.kind !== "proved") throw new Error(`${one.kind}, ${two.kind}`);
        expect(one.session.sending).toEqual(two.session.receiving);
        expect(one.session.receiving).toEqual(two.session.sending);
        expect(one.session.sending).not.toEqual(one.session.receiving);
      }),
    );
  });

  it("wait for missing bytes, and read nothing beyond the proof", () => {
    const [caller, called] = sides(Buffer.alloc(32, 1), Buffer.alloc(32, 2), Buffer.alloc(32, 3));
    const [one, two] = runHandshake(caller, called);
    for (const [own, words] of [
      [called, sentBy(one)],
      [caller, sentBy(two)],
    ] as const) {
      for (let length = 0; length < words.length; length++)
        expect(handshake(own, words.subarray(0, length)).kind, `${own.role}, ${length} bytes`).toBe("waiting");
      expect(handshake(own, Buffer.concat([words, Buffer.from("more")]))).toMatchObject({ used: words.length });
    }
  });
});

describe("the handshake fails", () => {
  const [key, a, b, c] = [1, 2, 3, 4].map((value) => Buffer.alloc(32, value)) as [Buffer, Buffer, Buffer, Buffer];

  it("with a different key, and the caller sends no proof", () => {
    fc.assert(
      fc.property(bytes, bytes, (one, other) => {
        fc.pre(!Buffer.from(one).equals(other));
        const [caller] = runHandshake(paramsOf("caller", one, a), paramsOf("called", other, b));
        expect(caller).toEqual({ kind: "refused", why: "other-key" });
        expect(
          sentBy(handshake(paramsOf("caller", one, a), sentBy(handshake(paramsOf("called", other, b), a)))).length,
        ).toBe(48);
      }),
    );
  });

  it("if any byte is modified", () => {
    for (const from of ["caller", "called"] as const) {
      for (let at = 0; at < 80; at++) {
        const ends = runHandshake(...sides(key, a, b), (words, by) => {
          if (by !== from || words.length <= at) return words;
          const changed = Buffer.from(words);
          changed.writeUInt8(changed.readUInt8(at) ^ 0x20, at);
          return changed;
        });
        expect(ends.map(({ kind }) => kind).includes("refused"), `${from}, byte ${at}`).toBe(true);
      }
    }
  });

  it("if messages of another session are replayed", () => {
    const [one, two] = runHandshake(...sides(key, a, b));
    expect(handshake(paramsOf("called", key, c), sentBy(one))).toEqual({ kind: "refused", why: "other-key" });
    expect(handshake(paramsOf("caller", key, c), sentBy(two))).toEqual({ kind: "refused", why: "other-key" });
  });

  it("if a party's own messages, or those of another listener, are reflected to it", () => {
    const called = paramsOf("called", key, b);
    const own = sentBy(handshake(called, sentBy(handshake(paramsOf("caller", key, a), Buffer.alloc(0)))));
    expect(handshake(called, own)).toEqual({ kind: "refused", why: "other-key" });
    const other = sentBy(handshake(paramsOf("called", key, c), own.subarray(0, 48)));
    expect(handshake(called, other)).toEqual({ kind: "refused", why: "other-key" });
    const caller = paramsOf("caller", key, a);
    const echo = Buffer.concat([sentBy(handshake(caller, Buffer.alloc(0))), Buffer.alloc(32)]);
    expect(handshake(caller, echo)).toEqual({ kind: "refused", why: "other-key" });
  });

  it("at the first byte of another protocol", () => {
    fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 200 }), (words) => {
        fc.pre(words[0] !== "l".charCodeAt(0));
        expect(handshake(paramsOf("called", key, b), Buffer.from(words))).toEqual({ kind: "refused", why: "stranger" });
      }),
    );
  });
});
