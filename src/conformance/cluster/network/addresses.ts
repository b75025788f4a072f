/**
 * Parses node addresses: `127.0.0.1:7001`, `localhost:7001`, `[::1]:7001`, or `:7001` for this machine. Only loopback
 * addresses are accepted.
 */
import { createServer } from "node:net";
import type { Failure } from "../outside/failure.ts";

export interface Address {
  readonly host: string;
  readonly port: number;
}

export const showAddress = ({ host, port }: Address): string => `${host.includes(":") ? `[${host}]` : host}:${port}`;

function parseAddress(given: string): Address | Failure {
  const usage = (failure: string, hint?: string): Failure => ({ about: "usage", failure, hint });
  const found = /^(?:\[([\da-f:.]+)\]|([^:\s]*)):(\d{1,5})$/i.exec(given.trim());
  const port = Number(found?.[3]);
  if (!found || port < 1 || port > 65_535)
    return usage(
      `\`${given}\` is not a valid address`,
      "an address is a host and a port from 1 to 65535, such as `127.0.0.1:7001`",
    );
  const host = found[1] ?? (found[2] || "127.0.0.1");
  if (!/^(localhost|::1|127(\.\d{1,3}){3})$/.test(host))
    return usage(
      `\`${given}\` is not a loopback address`,
      "nodes communicate only over the loopback interface, such as `127.0.0.1:7001`",
    );
  return { host, port };
}

interface Peer {
  readonly name: string | undefined;
  readonly address: Address;
}

/** The addresses of all nodes: `ADDRESS,ADDRESS,…`, or `NAME=ADDRESS,…`. */
export function parsePeers(given: string): readonly Peer[] | Failure {
  const peers: Peer[] = [];
  for (const part of given.split(",").filter((one) => one.trim() !== "")) {
    const [name, text = ""] = part.includes("=") ? part.split("=", 2).map((one) => one.trim()) : [undefined, part];
    const address = parseAddress(text);
    if ("failure" in address) return address;
    peers.push({ name, address });
  }
  return peers;
}

/** Maps nodes to addresses. A peer without a name gets the node name at its position. */
export function addressesOf(peers: readonly Peer[], names: readonly string[]): ReadonlyMap<string, Address> | Failure {
  const found = new Map<string, Address>();
  const usage = (failure: string, hint?: string): Failure => ({ about: "usage", failure, hint });
  for (const [index, { name = names[index], address }] of peers.entries()) {
    if (name === undefined || !names.includes(name))
      return usage(
        `\`${name}\` is not the name of a node`,
        `with ${peers.length} nodes, the names are ${names.join(", ")}`,
      );
    if (found.has(name)) return usage(`\`${name}\` has two addresses`);
    const duplicate = [...found].find(([, other]) => showAddress(other) === showAddress(address));
    if (duplicate) return usage(`${duplicate[0]} and ${name} have the same address`);
    found.set(name, address);
  }
  return new Map(names.flatMap((name) => [[name, found.get(name)] as const]).filter(isPresent));
}

const isPresent = (pair: readonly [string, Address | undefined]): pair is readonly [string, Address] =>
  pair[1] !== undefined;

// Below the ephemeral port range, so that an outgoing connection cannot take the port of a node that is down.
const ports = { from: 15_000, to: 32_000 };

/** Finds loopback addresses that are currently unused. */
export async function findFreeAddresses(count: number): Promise<readonly Address[]> {
  const found: Address[] = [];
  while (found.length < count) {
    const port = ports.from + Math.floor(Math.random() * (ports.to - ports.from));
    const address = { host: "127.0.0.1", port };
    if (!found.some((other) => other.port === port) && (await isFree(address))) found.push(address);
  }
  return found;
}

function isFree({ host, port }: Address): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen(port, host, () => server.close(() => resolve(true)));
  });
}
