/** Tests connections: encryption, greetings, broken links, and peers that speak another protocol. */
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { connect as connectSecurely } from "node:tls";
import { afterEach, describe, expect, it, vi } from "vitest";
import type { Json } from "../../../../src/base/log/index.ts";
import { type Address, addressesOf, isFailure, parsePeers } from "../../../../src/conformance/cluster/index.ts";
import { findFreeAddresses } from "../../../../src/conformance/cluster/network/addresses.ts";
import type { PeerHello } from "../../../../src/conformance/cluster/network/hello.ts";
import { Link } from "../../../../src/conformance/cluster/network/link.ts";
import {
  type ConnectionHandlers,
  NodeServer,
  type Quotas,
} from "../../../../src/conformance/cluster/network/node-server.ts";
import { connectWithKey } from "../../../../src/conformance/cluster/network/tls.ts";

const closing: (() => void)[] = [];
afterEach(() => {
  for (const close of closing.splice(0)) close();
});
const patient = { timeout: 120_000, interval: 10 };

const key = Buffer.alloc(32, 1);

describe("addresses", () => {
  const parsed = (given: string) => {
    const peers = parsePeers(given);
    const found = isFailure(peers) ? peers : addressesOf(peers, ["s1", "s2", "s3"].slice(0, peers.length));
    return isFailure(found) ? found.failure : [...found].map(([name, { host, port }]) => `${name} ${host} ${port}`);
  };
  it("are given in the order of the node names, or by name", () => {
    expect(parsed(":1,localhost:2,[::1]:3")).toEqual(["s1 127.0.0.1 1", "s2 localhost 2", "s3 ::1 3"]);
    expect(parsed("s2=:1,s1=127.0.0.2:65535")).toEqual(["s1 127.0.0.2 65535", "s2 127.0.0.1 1"]);
  });
  it.each([
    ["7001", "`7001` is not a valid address"],
    [":0", "`:0` is not a valid address"],
    [":65536,:2", "`:65536` is not a valid address"],
    ["192.168.0.1:7001", "`192.168.0.1:7001` is not a loopback address"],
    ["s1=:1,s1=:2", "`s1` has two addresses"],
    ["s1=:1,s4=:2", "`s4` is not the name of a node"],
    [":1,127.0.0.1:1", "s1 and s2 have the same address"],
    ["s1=", "`` is not a valid address"],
  ])("%s is refused", (given, failure) => expect(parsed(given)).toBe(failure));
});

const identity = { lockstep: "log/1", protocol: "test", node: "s2", nodes: ["s1", "s2"] } as const;
const hello: PeerHello = { protocol: "test", nodes: ["s1", "s2"], from: "s1", to: "s2" };

async function createNodeServer(limits?: Quotas, ownKey: Uint8Array = key) {
  const [address] = (await findFreeAddresses(1)) as [Address];
  const heard: Json[] = [];
  const logged: string[] = [];
  const open = async () => {
    const visitors: ConnectionHandlers = {
      message: (from, frame) => frame !== "nonsense" && heard.push(`${from} ${JSON.stringify(frame)}`) > 0,
      request: (frame, answer) => {
        answer({ echo: frame });
        return true;
      },
      disconnected: () => {},
      printLine: (line) => logged.push(line),
    };
    const server = new NodeServer(identity, ownKey, visitors, limits);
    expect(await server.listen(address)).toBeUndefined();
    closing.push(() => server.close());
    return server;
  };
  return { address, heard, told: logged, open };
}

function link(address: Address, greeting: ConstructorParameters<typeof Link>[2] = hello, ownKey: Uint8Array = key) {
  const events = { up: 0, down: 0, refused: [] as string[], frames: [] as Json[] };
  const made = new Link(address, ownKey, greeting, {
    up: () => events.up++,
    down: () => events.down++,
    refused: (reason) => events.refused.push(reason),
    frame: (frame) => events.frames.push(frame),
  });
  closing.push(() => made.close());
  return { made, events };
}

describe("a link", () => {
  it("connects as soon as the peer listens, and reconnects after a break", async () => {
    const { address, heard, open } = await createNodeServer();
    const { made, events } = link(address);
    expect(made.send("too early")).toBe(false);
    const server = await open();
    await vi.waitFor(() => expect(events.up).toBe(1), patient);
    expect(made.send("one")).toBe(true);
    await vi.waitFor(() => expect(heard).toEqual(['s1 "one"']), patient);
    server.close();
    await vi.waitFor(() => expect(events.down).toBe(1), patient);
    await open();
    await vi.waitFor(() => expect(events.up).toBe(2), patient);
    made.send("two");
    await vi.waitFor(() => expect(heard).toEqual(['s1 "one"', 's1 "two"']), patient);
  });

  it("replaces an older connection from the same peer", async () => {
    const { address, open } = await createNodeServer();
    await open();
    const older = link(address);
    await vi.waitFor(() => expect(older.events.up).toBe(1), patient);
    const newer = link(address);
    await vi.waitFor(() => expect(newer.events.up).toBe(1), patient);
    await vi.waitFor(() => expect(older.events.down).toBe(1), patient);
  });

  it.each([
    [{ ...hello, protocol: "raft" }, "this node runs test, not raft"],
    [{ ...hello, to: "s3" }, "this is s2, not s3"],
    [{ ...hello, nodes: ["s1", "s2", "s3"] }, "the nodes here are s1, s2, not s1, s2, s3"],
    [{ ...hello, from: "s2" }, "s2 is not one of its peers"],
    [{ ...hello, from: "x" }, "x is not one of its peers"],
  ])("with a wrong greeting is told the reason", async (greeting, reason) => {
    const { address, heard, open } = await createNodeServer();
    await open();
    const { made, events } = link(address, greeting);
    await vi.waitFor(() => expect(events.refused).toEqual([reason]), patient);
    expect(made.send("anything")).toBe(false);
    expect(heard).toEqual([]);
  });

  it.each<[string, (socket: Socket) => void, string]>([
    ["speaks another protocol", (socket) => socket.end("220 good day\r\n"), "is not a Lockstep node"],
    ["hangs up, as a node of 0.7.0 does", (socket) => socket.once("data", () => socket.destroy()), "Lockstep 0.7.0"],
  ])("rejects a server that %s", async (_, serve, reason) => {
    const { events } = link(await listen(serve));
    await vi.waitFor(() => expect(events.refused).toEqual([expect.stringContaining(reason)]), patient);
  });

  it("reports nothing if one handshake breaks off", async () => {
    const { address, open } = await createNodeServer();
    await open();
    let count = 0;
    const proxy = await listen((socket) => (count++ === 0 ? socket.destroy() : forward(socket, address)));
    const { events } = link(proxy);
    await vi.waitFor(() => expect(events.up).toBe(1), patient);
    expect(events.refused).toEqual([]);
  });

  it("carries any value up to the size limit, and sends all of them before it closes", async () => {
    const { address, heard, open } = await createNodeServer();
    await open();
    const { made, events } = link(address, { protocol: "test", client: true });
    await vi.waitFor(() => expect(events.up).toBe(1), patient);
    const largest = "é".repeat(128 * 1024 - 1);
    const values = ["a\nb\r\u2028", "\ud800", null, "😀".repeat(30_000), { "\n": [] }];
    for (const value of values) made.send(value);
    await vi.waitFor(() => expect(events.frames).toEqual(values.map((echo) => ({ echo }))), patient);
    const reasons: string[] = [];
    expect([largest, `${largest}x`].map((value) => made.send(value, (reason) => reasons.push(reason)))).toEqual([
      true,
      false,
    ]);
    expect(reasons).toEqual(["it has 262145 bytes, and the limit is 262144"]);

    const peer = link(address);
    await vi.waitFor(() => expect(peer.events.up).toBe(1), patient);
    // The first value is large enough to be written at once, so the second waits for that write.
    for (const value of ["x".repeat(70_000), "last"]) peer.made.send(value);
    peer.made.close();
    await vi.waitFor(() => expect(heard.at(-1)).toBe('s1 "last"'), patient);
    expect(events.down).toBe(0);
  });
});

/** Starts a plain TCP server. */
async function listen(serve: (socket: Socket) => void): Promise<Address> {
  const [address] = (await findFreeAddresses(1)) as [Address];
  const server = createServer((socket) => {
    closing.push(() => socket.destroy());
    serve(socket.on("error", () => {}));
  });
  closing.push(() => server.close());
  await new Promise<void>((resolve) => server.listen(address.port, address.host, () => resolve()));
  return address;
}

/** Passes a connection on to `address`. `see` gets the bytes of both directions, and may change them. */
function forward(socket: Socket, address: Address, see: (bytes: Buffer) => void = () => {}): void {
  const onward = connect(address).on("error", () => {});
  for (const [from, to] of [
    [socket, onward],
    [onward, socket],
  ] as const) {
    from.on("close", () => to.destroy());
    from.on("data", (bytes) => {
      see(bytes);
      to.write(bytes);
    });
  }
}

describe("TLS", () => {
  it("keeps the greeting, the data and the key off the wire, and delivers nothing that was changed", async () => {
    const { address, open } = await createNodeServer();
    await open();
    const wire: Buffer[] = [];
    let isDamaging = false;
    const see = (bytes: Buffer) => {
      if (isDamaging) bytes.writeUInt8(bytes.readUInt8(bytes.length - 20) ^ 1, bytes.length - 20);
      wire.push(bytes);
    };
    const { made, events } = link(await listen((socket) => forward(socket, address, see)), {
      protocol: "test",
      client: true,
    });
    await vi.waitFor(() => expect(events.up).toBe(1), patient);
    const secret = "a secret ".repeat(1000);
    made.send(secret);
    await vi.waitFor(() => expect(events.frames).toEqual([{ echo: secret }]), patient);
    const recorded = Buffer.concat(wire);
    expect(recorded.length).toBeGreaterThan(2 * secret.length);
    expect(["a secret", "protocol", "welcome", key].filter((text) => recorded.includes(text))).toEqual([]);
    isDamaging = true;
    made.send(secret);
    await vi.waitFor(() => expect(events.down).toBe(1), patient);
    expect(events.frames).toHaveLength(1);
  });

  it.each([32, 47, 4096])("uses every byte of a key of %i bytes, and both sides report a wrong key", async (length) => {
    const right = Buffer.alloc(length, 7);
    const wrong = Buffer.concat([right.subarray(1), Buffer.of(8)]);
    const { address, told, open } = await createNodeServer(undefined, right);
    await open();
    const [known, unknown] = [link(address, hello, right), link(address, hello, wrong)];
    await vi.waitFor(() => {
      expect([known.events.up, unknown.events.up]).toEqual([1, 0]);
      expect(unknown.events.refused).toEqual(["the node at that address uses a different key"]);
      expect(told).toEqual(["rejected a connection that does not know the key"]);
    }, patient);
  });

  it.each(["TLSv1.2", "TLSv1.3"] as const)("admits no caller that speaks %s without a key", async (maxVersion) => {
    const { address, told, open } = await createNodeServer();
    await open();
    const socket = connectSecurely({ ...address, maxVersion, rejectUnauthorized: false });
    closing.push(() => socket.destroy());
    await expect(once(socket, "secureConnect")).rejects.toThrow(/alert/);
    await vi.waitFor(() => expect(told).toEqual([expect.stringContaining("from another program")]), patient);
  });
});

describe("a peer that sends invalid data", () => {
  it("is disconnected without affecting the others", async () => {
    const { address, told: logged, open } = await createNodeServer();
    await open();
    const client = link(address, { protocol: "test", client: true });
    const peer = link(address);
    await vi.waitFor(() => expect([client.events.up, peer.events.up]).toEqual([1, 1]), patient);
    peer.made.send("nonsense");
    await vi.waitFor(() => expect(peer.events.down).toBeGreaterThan(0), patient);
    expect(logged).toEqual(["s1 sent invalid data; connection closed"]);
    for (const bytes of ["GET / HTTP/1.1\r\n\r\n", "\0\0\0\x02{]", `lockstep/2 hello${"x".repeat(64)}`]) {
      const socket = connect(address);
      socket.on("error", () => {});
      const closed = new Promise<void>((resolve) => socket.on("close", () => resolve()));
      socket.resume().write(bytes);
      await closed;
    }
    expect(logged.slice(1)).toEqual(["rejected a connection from another program, or from Lockstep 0.7.0 or earlier"]);
    client.made.send({ a: 1 });
    await vi.waitFor(() => expect(client.events.frames).toEqual([{ echo: { a: 1 } }]), patient);
    expect(client.events.down).toBe(0);
  });
});

describe("a node's admission control and quotas:", () => {
  const limits: Quotas = { greeting: 300, value: 300, strangers: 4, clients: 2 };
  const client = { protocol: "test", client: true } as const;

  /** Opens a raw connection that the test controls. */
  function call(address: Address, socket: Socket = connect(address)) {
    socket.on("error", () => {});
    const state = { closed: false };
    socket.on("close", () => (state.closed = true)).resume();
    closing.push(() => socket.destroy());
    return { socket, state };
  }

  it("closes a connection whose greeting is too slow, even if bytes keep arriving", async () => {
    const { address, open } = await createNodeServer(limits);
    const server = await open();
    const [silent, slow, keyed] = [call(address), call(address), call(address, connectWithKey(address, key))];
    // The start of a TLS record of 256 bytes.
    const greeting = Buffer.concat([Buffer.of(22, 3, 1, 1, 0), Buffer.alloc(200)]);
    let at = 0;
    const trickle = setInterval(() => at < greeting.length && slow.socket.write(greeting.subarray(at, ++at)), 20);
    closing.push(() => clearInterval(trickle));
    await vi.waitFor(
      () => expect([silent, slow, keyed].map(({ state }) => state.closed)).toEqual([true, true, true]),
      patient,
    );
    expect(at).toBeLessThan(greeting.length);
    expect(server.connectionCounts).toEqual({ strangers: 0, clients: 0, peers: 0 });
  });

  it("limits unauthenticated connections and clients, but always admits peers", async () => {
    const { address, open } = await createNodeServer({ ...limits, greeting: 60_000 });
    const server = await open();
    const strangers = Array.from({ length: 20 }, () => call(address));
    await vi.waitFor(() => expect(strangers.filter(({ state }) => !state.closed).length).toBe(4), patient);
    const [one, two] = [link(address, client), link(address, client)];
    await vi.waitFor(() => expect([one.events.up, two.events.up]).toEqual([1, 1]), patient);
    const three = link(address, client);
    await vi.waitFor(() => expect(three.events.refused).toEqual(["it already has 2 clients"]), patient);
    const peer = link(address);
    await vi.waitFor(() => expect(peer.events.up).toBe(1), patient);
    expect(server.connectionCounts).toMatchObject({ clients: 2, peers: 1 });
    expect(server.connectionCounts.strangers).toBeLessThanOrEqual(4);
  });

  /** Opens a connection that completes the handshake, and that the test then controls. */
  async function connectAuthenticated(address: Address) {
    const visitor = call(address, connectWithKey(address, key));
    visitor.socket.write(`${JSON.stringify(client)}\n`);
    await once(visitor.socket, "data");
    return visitor;
  }

  it.each([
    ["incomplete", '{"a":', 300, []],
    ["too long", `"${"é".repeat(128 * 1024)}`, 60_000, ["a client sent invalid data; connection closed"]],
    ["not JSON", "{]\n", 60_000, ["a client sent invalid data; connection closed"]],
  ])("closes a connection whose value is %s", async (_, text, value, lines) => {
    const { address, told, open } = await createNodeServer({ ...limits, greeting: 60_000, value });
    await open();
    const { socket, state } = await connectAuthenticated(address);
    socket.write(text);
    await vi.waitFor(() => expect(state.closed).toBe(true), patient);
    expect(told).toEqual(lines);
  });

  it("keeps an admitted connection open beyond the time for its greeting", async () => {
    const { address, open } = await createNodeServer(limits);
    await open();
    const { made, events } = link(address, client);
    await vi.waitFor(() => expect(events.up).toBe(1), patient);
    const later = call(address);
    await vi.waitFor(() => expect(later.state.closed).toBe(true), patient);
    made.send(1);
    await vi.waitFor(() => expect(events).toMatchObject({ down: 0, frames: [{ echo: 1 }] }), patient);
  });

  it("disconnects a client that does not read its responses", async () => {
    const { address, open } = await createNodeServer({ ...limits, greeting: 60_000, value: 60_000 });
    const server = await open();
    const { socket } = await connectAuthenticated(address);
    socket.pause();
    const asking = setInterval(() => socket.write(`"${"x".repeat(200_000)}"\n`), 1);
    closing.push(() => clearInterval(asking));
    await vi.waitFor(() => expect(server.connectionCounts.clients).toBe(0), patient);
  });
});
