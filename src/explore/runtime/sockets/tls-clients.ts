/** Gives a client that asks for TLS to a store a virtual socket, on which the handshake succeeds and nothing is encrypted. */
import { connect, type NetConnectOpts, type Socket } from "node:net";
import { destinationOf } from "../../../instrumentation/interception/index.ts";
import type { Patches } from "../globals/patches.ts";
import { soon } from "../globals/real-functions.ts";
import { HandleContext } from "../step/handle-context.ts";
import { routeTo, socketHandles } from "./virtual-socket.ts";

export function hookTlsClients(patches: Patches): void {
  patches.hook(process.getBuiltinModule("node:tls"), "connect", ({ activity, original }, ...given: unknown[]) => {
    const listener = given.find((one) => typeof one === "function");
    const target = given.filter((one) => one !== listener);
    const { socket: plain } = Object(target.find((one) => typeof one === "object")) as { socket?: Socket };
    const { connections } = activity.node ?? {};
    const isForStore = plain
      ? socketHandles.has(plain)
      : connections && routeTo(connections, destinationOf(target).localPort);
    if (!isForStore) return original();
    if (plain) socketHandles.get(plain)!.context = new HandleContext();
    // After an upgrade, only the listeners of the TLS socket get its errors.
    const socket = plain?.removeAllListeners("error") ?? connect(...(target as [NetConnectOpts]));
    const secure = () => socket.destroyed || socket.emit("secureConnect");
    if (listener) socket.once("secureConnect", listener as () => void);
    if (socket.connecting) socket.once("connect", () => soon(secure));
    else soon(secure);
    return socket;
  });
}
