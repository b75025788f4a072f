/**
 * The messages of PostgreSQL's wire protocol. `pg-protocol` decodes those of the server. It neither reads those of a client
 * nor keeps their bytes, so the framing is here:
 *
 *     [ type: 1 byte | length: 4 bytes, counting itself | body ]      the first message of a client has no type
 */
import { Parser } from "pg-protocol/dist/parser.js";

export interface Message {
  readonly type: string;
  readonly body: string;
  /** The offset after it. */
  readonly end: number;
}

const int16At = (bytes: string, at: number): number => (bytes.charCodeAt(at) << 8) | bytes.charCodeAt(at + 1);
export const int32At = (bytes: string, at: number): number => (int16At(bytes, at) << 16) | int16At(bytes, at + 2);
export const int32 = (value: number): string =>
  String.fromCharCode(value >>> 24, (value >>> 16) & 255, (value >>> 8) & 255, value & 255);

export const message = (type: string, body = ""): string => type + int32(body.length + 4) + body;
export const joined = (messages: readonly Message[]): string =>
  messages.map(({ type, body }) => message(type, body)).join("");

/** The complete messages at the start of `bytes`. */
export function messagesIn(bytes: string): Message[] {
  const messages: Message[] = [];
  for (let at = 0; at + 5 <= bytes.length; ) {
    const end = at + 1 + Math.max(4, int32At(bytes, at + 1));
    if (end > bytes.length) break;
    messages.push({ type: bytes[at]!, body: bytes.slice(at + 5, end), end });
    at = end;
  }
  return messages;
}

/** The first message of a client: the start of a session, or a request for encryption or to cancel. */
export function openingIn(
  bytes: string,
): { readonly length: number; readonly kind: "start" | "encrypt" | "cancel" } | undefined {
  const length = Math.max(8, int32At(bytes, 0));
  if (bytes.length < length) return undefined;
  return { length, kind: int16At(bytes, 4) === 3 ? "start" : int16At(bytes, 6) === 5678 ? "cancel" : "encrypt" };
}

/** The fields of the server's messages that are read here, by type. */
interface Decoded {
  D: { readonly fields: (string | null)[] };
  T: { readonly fields: readonly { readonly name: string; readonly dataTypeID: number }[] };
  C: { readonly text: string };
  A: { readonly channel: string; readonly payload: string };
  E: { readonly code: string; readonly message: string; readonly where?: string; readonly position?: string };
  N: Decoded["E"];
}

/** Decodes the messages of one type. */
export function decodeAll<Type extends keyof Decoded>(type: Type, messages: readonly Message[]): Decoded[Type][] {
  const decoded: unknown[] = [];
  const bytes = joined(messages.filter((one) => one.type === type));
  if (bytes) new Parser().parse(Buffer.from(bytes, "latin1"), (one) => decoded.push(one));
  return decoded as Decoded[Type][];
}

/** The SQL of a Query or Parse message. */
export const sqlOf = ({ type, body }: Message): string | undefined =>
  type === "Q" || type === "P" ? body.split("\0", 2)[Number(type === "P")] : undefined;

/** The statement that a Parse message defines or a Bind message uses. */
export const statementNameOf = ({ type, body }: Message): string => body.split("\0", 2)[Number(type === "B")] ?? "";

export function parametersOf({ body }: Message): (string | null)[] {
  let at = body.indexOf("\0", body.indexOf("\0") + 1) + 1;
  at += 4 + 2 * int16At(body, at);
  return Array.from({ length: int16At(body, at - 2) }, () => {
    const length = int32At(body, at);
    at += 4 + Math.max(length, 0);
    return length < 0 ? null : body.slice(at - length, at);
  });
}
