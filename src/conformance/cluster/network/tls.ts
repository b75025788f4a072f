/**
 * Opens the connections of a cluster: TLS 1.3 with the shared key as a pre-shared key, and no certificates. TLS adds an
 * ephemeral key exchange, so a key that leaks later does not reveal recorded traffic.
 *
 * The pre-shared key is 32 bytes of HKDF-SHA-256 over the whole key file, and its identity is the version of the wire
 * protocol. A node has no certificate and a caller refuses every certificate, so neither side can complete the
 * handshake without the key.
 */
import { hkdfSync } from "node:crypto";
import { connect, createSecureContext, createServer, type SecureContext, type Server, type TLSSocket } from "node:tls";
import { codeOf } from "../../../files/index.ts";
import type { Address } from "./addresses.ts";

/** The name of the pre-shared key, which is also the version of the wire protocol. */
const identity = "lockstep cluster/3";

/** A pre-shared key needs a suite with SHA-256. The empty `ca` trusts no certificate. */
const settings = { minVersion: "TLSv1.3" as const, ciphers: "TLS_AES_128_GCM_SHA256", ca: [] };
let clientContext: SecureContext | undefined;

/** A key file may be longer than TLS allows. */
const presharedKeyOf = (key: Uint8Array): Buffer => Buffer.from(hkdfSync("sha256", key, "", identity, 32));

/** Has no certificate, so only a caller with the key can complete the handshake. */
export function createKeyedServer(key: Uint8Array): Server {
  const psk = presharedKeyOf(key);
  return createServer({ ...settings, noDelay: true, pskCallback: (_, wanted) => (wanted === identity ? psk : null) });
}

/** Emits `secureConnect` only if the server has the key. A server may ignore it and send a certificate, which is refused. */
export function connectWithKey(address: Address, key: Uint8Array): TLSSocket {
  clientContext ??= createSecureContext(settings);
  return connect({
    ...address,
    secureContext: clientContext,
    pskCallback: () => ({ psk: presharedKeyOf(key), identity }),
    // Explicit, because NODE_TLS_REJECT_UNAUTHORIZED changes the default.
    rejectUnauthorized: true,
    checkServerIdentity: () => new Error("a node has no certificate"),
  }).setNoDelay();
}

/** Explains the error of a caller's handshake. Undefined if the connection failed rather than the handshake. */
export function whyServerIsRejected(error: Error): string | undefined {
  if ("syscall" in error || codeOf(error) === "ECONNRESET") return undefined;
  // OpenSSL 3.0 sends the first alert, and later versions the second.
  return /ALERT_(ILLEGAL_PARAMETER|DECRYPT_ERROR)$/.test(codeOf(error))
    ? "the node at that address uses a different key"
    : "the program at that address is not a Lockstep node";
}

/** Explains the error of a server's handshake. Undefined if the connection failed rather than the handshake. */
export function whyCallerIsRejected(error: Error): string | undefined {
  const code = codeOf(error);
  if (!code.startsWith("ERR_SSL_")) return undefined;
  return code === "ERR_SSL_BINDER_DOES_NOT_VERIFY"
    ? "rejected a connection that does not know the key"
    : "rejected a connection from another program, or from Lockstep 0.7.0 or earlier";
}
