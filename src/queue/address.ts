/** Parses the URL of a queue, and keeps passwords out of everything that can be printed. */
import { queueError } from "./job-queue.ts";

type Environment = Readonly<Record<string, string | undefined>>;

/** The environment variables that can hold the password. The first one that is set applies. */
export const passwordVariables = ["LOCKSTEP_QUEUE_PASSWORD", "REDIS_PASSWORD"] as const;

export interface QueueAddress {
  readonly host: string;
  readonly port: number;
  readonly database: number;
  readonly tls: boolean;
  readonly username?: string;
  readonly password?: string;
  /** The URL without credentials, for messages. */
  readonly label: string;
}

const passwordIn = (environment: Environment): string | undefined =>
  passwordVariables.map((name) => environment[name]).find(Boolean);

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/**
 * Splits a URL around its credentials, which end at the last `@`, since a password may contain any character. A single
 * word is the user name if the environment has a password, and otherwise the password, as it is for `redis-cli`.
 */
function split(url: string, environment: Environment) {
  const [, scheme = "", credentials = "", rest = ""] = /^([^/]*:\/\/)?(?:(.*)@)?(.*)$/s.exec(url)!;
  const colon = credentials.indexOf(":");
  if (colon < 0 && passwordIn(environment)) return { scheme, username: credentials, password: "", rest };
  return { scheme, username: credentials.slice(0, Math.max(0, colon)), password: credentials.slice(colon + 1), rest };
}

/** Throws a `QueueError` if `url` is malformed. The error does not quote it, because any part might be a password. */
export function parseAddress(url: string, environment: Environment): QueueAddress {
  const { scheme, username, password, rest } = split(url, environment);
  const protocol = /^(?:redis|valkey)(s?):\/\/$/i.exec(scheme);
  const [, host, port = "6379", database] = /^([\w.-]+|\[[\da-f:.]+\])(?::(\d+))?(?:\/(\d{1,9})?)?$/i.exec(rest) ?? [];
  if (!protocol || host === undefined || Number(port) < 1 || Number(port) > 65_535)
    throw queueError("invalid queue URL: expected redis://[USER@]HOST[:PORT][/DATABASE], or rediss://… for TLS");
  return {
    host: host.replace(/^\[|\]$/g, ""),
    port: Number(port),
    database: Number(database ?? 0),
    tls: protocol[1] !== "",
    username: decode(username) || undefined,
    password: decode(password) || passwordIn(environment),
    label: `${scheme}${rest}`,
  };
}

/**
 * Moves the password of a queue URL from the arguments to the environment, so that no error, report or suggested command
 * that quotes the arguments can contain it.
 */
export function movePasswords(
  given: readonly string[],
  environment: Environment,
): { readonly args: readonly string[]; readonly environment: Environment } {
  let moved = environment;
  const args = given.map((arg, at) => {
    const [, option = "", url = ""] = /^(--[\w-]+=)?(.*)$/s.exec(arg)!;
    const isQueue = option === "--queue=" || given[at - 1] === "--queue" || (at === 1 && given[0] === "worker");
    if (!isQueue && !/^(?:redis|valkey)s?:\/\//i.test(url)) return arg;
    // Some clients accept `?password=…`. Such a URL stays invalid.
    const { scheme, username, password, rest } = split(url.replace(/([?&]\w+)=[^@]*$/s, "$1=…"), environment);
    if (password) moved = { ...environment, [passwordVariables[0]]: decode(password) };
    return `${option}${scheme}${username && `${username}@`}${rest}`;
  });
  return { args, environment: moved };
}
