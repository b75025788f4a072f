/**
 * How two programs prove to each other that they know the same key, before either reads anything else. A pure function: who
 * calls and who is called give it their key, a fresh nonce and what they have heard so far, and get what they have to say.
 *
 *     caller → called   sign, nonce of the caller
 *     called → caller   sign, nonce of the called, its proof
 *     caller → called   the proof of the caller
 *
 * A proof is an HMAC over both nonces, so an old one is worth nothing, and over the role, so nobody's own words convince it.
 * The same nonces give each direction a key of its own, with which everything that follows is sealed (`frames.ts`): also who
 * calls, and whom it means. Whoever stands between the two can pass their words on or cut them off, and nothing else.
 */
import { createHmac, timingSafeEqual } from "node:crypto";

export type Role = "caller" | "called";

export interface Hand {
  readonly role: Role;
  readonly key: Uint8Array;
  /** Random, and never used before: 32 bytes. */
  readonly nonce: Uint8Array;
}

/** Keys of one connection. */
export interface Session {
  readonly sending: Buffer;
  readonly receiving: Buffer;
}

export type Progress =
  /** `says`: all that this side has to have said by now, from its first byte. */
  | { readonly kind: "waiting"; readonly says: Buffer }
  /** Both know the key. What was heard beyond the first `used` bytes belongs to what follows. */
  | { readonly kind: "proved"; readonly says: Buffer; readonly session: Session; readonly used: number }
  /** `stranger`: it speaks something else; `other-key`: it speaks this, and can't prove that it knows the key. */
  | { readonly kind: "refused"; readonly why: "stranger" | "other-key" };

const sign = Buffer.from("lockstep/2 hello", "latin1");
const sizes = { nonce: 32, proof: 32 };
const hello = sign.length + sizes.nonce;

export function shakeHands({ role, key, nonce }: Hand, heard: Buffer): Progress {
  const own = Buffer.concat([sign, nonce]);
  // A stranger is known by its first byte.
  const begun = Math.min(heard.length, sign.length);
  if (!heard.subarray(0, begun).equals(sign.subarray(0, begun))) return { kind: "refused", why: "stranger" };
  if (heard.length < hello) return { kind: "waiting", says: role === "caller" ? own : Buffer.alloc(0) };

  const other = heard.subarray(sign.length, hello);
  const nonces = role === "caller" ? [nonce, other] : [other, nonce];
  const derive = (purpose: string): Buffer => {
    const hmac = createHmac("sha256", key).update(`lockstep/2 ${purpose}\0`, "latin1");
    for (const one of nonces) hmac.update(one);
    return hmac.digest();
  };
  const says = Buffer.concat([own, derive(`proof of the ${role}`)]);
  const used = hello + sizes.proof;
  // The caller proves nothing to somebody who has proved nothing.
  if (heard.length < used) return { kind: "waiting", says: role === "caller" ? own : says };

  const others: Role = role === "caller" ? "called" : "caller";
  if (!timingSafeEqual(heard.subarray(hello, used), derive(`proof of the ${others}`)))
    return { kind: "refused", why: "other-key" };
  return {
    kind: "proved",
    says,
    session: { sending: derive(`words of the ${role}`), receiving: derive(`words of the ${others}`) },
    used,
  };
}
