/**
 * The handshake by which two programs prove that they know the same key before either reads anything else. It is a pure
 * function: each side passes its key, a fresh nonce and the bytes received so far, and gets the bytes to send.
 *
 *     caller → called   magic, caller's nonce
 *     called → caller   magic, called side's nonce, its proof
 *     caller → called   caller's proof
 *
 * A proof is an HMAC over both nonces, which prevents replay, and over the role, which prevents reflection. The nonces
 * also derive one key per direction, which authenticates all later frames (`frames.ts`), including the hello that names
 * both ends. A man in the middle can only forward or drop the traffic. The strings passed to `derive` are part of the
 * wire format.
 */
import { createHmac, timingSafeEqual } from "node:crypto";

export type Role = "caller" | "called";

export interface HandshakeParams {
  readonly role: Role;
  readonly key: Uint8Array;
  /** 32 random bytes that were never used before. */
  readonly nonce: Uint8Array;
}

/** The keys of one connection. */
export interface Session {
  readonly sending: Buffer;
  readonly receiving: Buffer;
}

export type Progress =
  /** `output` is everything that this side should have sent so far, from the first byte. */
  | { readonly kind: "waiting"; readonly says: Buffer }
  /** Both sides know the key. Received bytes after the first `used` belong to the frames that follow. */
  | { readonly kind: "proved"; readonly says: Buffer; readonly session: Session; readonly used: number }
  /** `stranger`: the other side uses a different protocol. `other-key`: it uses this one, but does not know the key. */
  | { readonly kind: "refused"; readonly why: "stranger" | "other-key" };

const magic = Buffer.from("lockstep/2 hello", "latin1");
const sizes = { nonce: 32, proof: 32 };
const hello = magic.length + sizes.nonce;

export function handshake({ role, key, nonce }: HandshakeParams, received: Buffer): Progress {
  const own = Buffer.concat([magic, nonce]);
  // Reject a different protocol at the first wrong byte.
  const begun = Math.min(received.length, magic.length);
  if (!received.subarray(0, begun).equals(magic.subarray(0, begun))) return { kind: "refused", why: "stranger" };
  if (received.length < hello) return { kind: "waiting", says: role === "caller" ? own : Buffer.alloc(0) };

  const other = received.subarray(magic.length, hello);
  const nonces = role === "caller" ? [nonce, other] : [other, nonce];
  const derive = (purpose: string): Buffer => {
    const hmac = createHmac("sha256", key).update(`lockstep/2 ${purpose}\0`, "latin1");
    for (const one of nonces) hmac.update(one);
    return hmac.digest();
  };
  const output = Buffer.concat([own, derive(`proof of the ${role}`)]);
  const used = hello + sizes.proof;
  // The caller sends its proof only after verifying the other side's.
  if (received.length < used) return { kind: "waiting", says: role === "caller" ? own : output };

  const others: Role = role === "caller" ? "called" : "caller";
  if (!timingSafeEqual(received.subarray(hello, used), derive(`proof of the ${others}`)))
    return { kind: "refused", why: "other-key" };
  return {
    kind: "proved",
    says: output,
    session: { sending: derive(`words of the ${role}`), receiving: derive(`words of the ${others}`) },
    used,
  };
}
