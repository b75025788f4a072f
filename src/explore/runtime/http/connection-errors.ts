/** The errors with which the connection of an HTTP request ends, and what Node's two clients make of them. */
import { constants } from "node:os";
import { networkError } from "./messages.ts";

const closedMessage = "other side closed";

export const portOf = ({ port, protocol }: URL): number => Number(port) || (protocol === "https:" ? 443 : 80);

const systemError = (syscall: string, code: "ECONNRESET" | "ECONNREFUSED", detail = ""): Error =>
  Object.assign(networkError(`${syscall} ${code}${detail}`, code), { errno: -constants.errno[code], syscall });

/** The server's side has sent a FIN, as when its process is killed. It has no code, since each client has its own. */
export const connectionClosed = (): Error => new Error(closedMessage);

export const isConnectionClosed = (error: unknown): error is Error =>
  Object(error).message === closedMessage && !("code" in Object(error));

/** The server's side has sent an RST, as when its process is killed before it has read the request. */
export const connectionReset = (): Error => systemError("read", "ECONNRESET");

export function connectionRefused(url: URL): Error {
  const [address, port] = [url.hostname, portOf(url)];
  return Object.assign(systemError("connect", "ECONNREFUSED", ` ${address}:${port}`), { address, port });
}

/** The fields that each client gives to `connectionClosed`. The error is changed in place, since it identifies its call. */
export const closedFields = {
  fetch: { name: "SocketError", code: "UND_ERR_SOCKET" },
  http: { message: "socket hang up", code: "ECONNRESET" },
} as const;
