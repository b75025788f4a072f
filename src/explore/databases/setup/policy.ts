/** What a `setup` function, and every program that it starts, may reach. */
import { basename } from "node:path";
import type { ServerKind } from "../core/server.ts";

/** The rules of one `setup`. They are plain data, which child processes receive in `policyVariable`. */
export interface SetupPolicy {
  readonly kind: ServerKind;
  readonly url: string;
  /** The local ports of the private servers that may be reached. */
  readonly ports: readonly number[];
  /** The option `allow`: addresses, programs and scripts that the user has exempted. */
  readonly allowed: readonly string[];
  /** The bundle of `preload.ts`. */
  readonly preload: string;
  /** A temporary folder, which holds `refusalsFile` and `wrappersFolder`. */
  readonly folder: string;
  /** When `setup` was called, in milliseconds since 1970. */
  readonly startTime: number;
}

export const policyVariable = "LOCKSTEP_SETUP";
/** Child processes append each `Refusal` to this file, as a line of JSON. */
export const refusalsFile = "refusals.jsonl";
/** Comes first in `PATH`, and has a script for each native client that is checked. */
export const wrappersFolder = "bin";

/** Stands for the other kind of server, such as Redis during the `setup` of PostgreSQL. The name never resolves. */
export const absentHost = "setup.invalid";
export const defaultPorts = { postgres: "5432", redis: "6379" };

/** Something that the guard has prevented. */
export interface Refusal {
  /** The predicate of a sentence, such as "connects to localhost:5432, which is not the private server". */
  readonly what: string;
  /** The entry of `allow` that would permit it. */
  readonly entry: string;
  /** Set if `entry` is a program or a script, which would run unchecked. */
  readonly isProgram?: boolean;
  /** Whether programs usually do without it, as with a check for updates. It then only explains a failure. */
  readonly isOptional?: boolean;
}

export const refusalOf = (verb: string, address: string): Refusal => ({
  what: `${verb} ${address}, which is not the private server`,
  entry: address,
});

export const programRefusal = (name: string, reason: string): Refusal => ({
  what: `starts \`${name}\`${reason}`,
  entry: basename(name),
  isProgram: true,
});

/** `address` is `host:port`, or the path of a Unix socket. */
export function mayReach({ ports, allowed }: SetupPolicy, address: string): boolean {
  const localPort = /^(?:localhost|127\.0\.0\.1):(\d+)$/.exec(address)?.[1];
  return ports.includes(Number(localPort)) || address.startsWith(`${absentHost}:`) || allowed.includes(address);
}

/** Includes the schemes of JDBC, Prisma and SQLAlchemy. */
const databaseUrl = /\b(?:jdbc:|prisma\+)?(postgres(?:ql)?|rediss?|valkeys?)(?:\+\w+)?:\/\/([^\s"'`\\]*)/gi;

export interface FoundUrl {
  readonly kind: ServerKind;
  /** `host:port`. It never includes a password, so messages can quote it. */
  readonly address: string;
  readonly index: number;
}

export function urlsIn(text: string): readonly FoundUrl[] {
  return Array.from(text.matchAll(databaseUrl), ({ 1: scheme, 2: rest, index }) => {
    const kind = /^p/i.test(scheme!) ? "postgres" : "redis";
    const [, host, port, query] = /^(?:.*@)?([^/?]*?)(?::(\d+))?(?:\/[^?]*)?(\?.*)?$/.exec(rest!)!;
    // libpq lets parameters override the rest of the URL.
    const parameters = new URLSearchParams(query);
    const name = parameters.get("hostaddr") ?? parameters.get("host") ?? (host || "localhost");
    return { kind, index, address: `${name}:${parameters.get("port") ?? port ?? defaultPorts[kind]}` };
  });
}
