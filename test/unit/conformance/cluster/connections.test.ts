/** Tests connections: framing, greetings, broken links, and peers that speak another protocol. */
// @module-tag clock
import { connect, createServer, type Socket } from "node:net";
import fc from "fast-check";
import { afterEach, describe, expect, it, vi } from "vitest";
import type { Json } from "../../../../src/base/log/index.ts";
import { type Address, addressesOf, isFailure, parsePeers } from "../../../../src/conformance/cluster/index.ts";
import { findFreeAddresses } from "../../../../src/conformance/cluster/network/addresses.ts";
import { Channel } from "../../../../src/conformance/cluster/network/channel.ts";
import { FrameReader, FrameWriter } from "../../../../src/conformance/cluster/network/frames.ts";
import type { PeerHello } from "../../../../src/conformance/cluster/network/hello.ts";
import { Link } from "../../../../src/conformance/cluster/network/link.ts";
import {
  type ConnectionHandlers,
  NodeServer,
  type Quotas,
} from "../../../../src/conformance/cluster/network/node-server.ts";

const closing: (() => void)[] = [];
afterEach(() => {
  for (const close of closing.splice(0)) close();
});
const patient = { timeout: 10_000, interval: 10 };

const key = Buffer.alloc(32, 1);

describe("frames", () => {
  const framesOf = (values: readonly unknown[]) => {
    const writer = new FrameWriter(key);
    return values.map((value) => writer.encode(value, 1e6) ?? Buffer.alloc(0));
  };
  const read = (...pieces: readonly Uint8Array[]) => {
    const reader = new FrameReader(key, 1e6);
    return pieces.flatMap((piece) => [...reader.push(piece)]);
  };

  it("decode to the same values however the bytes are split", () => {
    fc.assert(
      fc.property(
        fc.array(fc.jsonValue(), { maxLength: 6 }),
        fc.array(fc.integer({ min: 1, max: 40 })),
        (values, cuts) => {
          const bytes = Buffer.concat(framesOf(values));
          const pieces: Buffer[] = [];
          let at = 0;
          for (const size of [...cuts, bytes.length]) {
            pieces.push(bytes.subarray(at, at + size));
            at += size;
          }
          expect(JSON.stringify(read(...pieces))).toBe(JSON.stringify(values));
        },
      ),
    );
  });

  it("that were modified, repeated, reordered, dropped or sealed with another key end the stream", () => {
    const [one = key, two = key, three = key] = framesOf([1, 2, 3]);
    for (let at = 0; at < one.length; at++) {
      const changed = Buffer.from(one);
      changed.writeUInt8(changed.readUInt8(at) ^ 1, at);
      expect(
        read(changed, two).filter((value) => value !== undefined),
        `byte ${at}`,
      ).toEqual([]);
    }
    expect(read(one, one)).toEqual([1, undefined]);
    expect(read(two, one)).toEqual([undefined]);
    expect(read(one, three)).toEqual([1, undefined]);
    expect([...new FrameReader(Buffer.alloc(32, 2), 100).push(one)]).toEqual([undefined]);
  });

  it("that are too long are neither written nor read", () => {
    const [long = key] = framesOf(["x".repeat(100)]);
    expect(new FrameWriter(key).encode("x".repeat(100), 101)).toBeUndefined();
    expect([...new FrameReader(key, 101).push(long.subarray(0, 4))]).toEqual([undefined]);
    expect([...new FrameReader(key, 102).push(long)]).toEqual(["x".repeat(100)]);
  });
});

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

async function createNodeServer(limits?: Quotas) {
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
    const server = new NodeServer(identity, key, visitors, limits);
    expect(await server.listen(address)).toBeUndefined();
    closing.push(() => server.close());
    return server;
  };
  return { address, heard, told: logged, open };
}

function link(address: Address, greeting: ConstructorParameters<typeof Link>[2] = hello) {
  const events = { up: 0, down: 0, refused: [] as string[], frames: [] as Json[] };
  const made = new Link(address, key, greeting, {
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

  it("rejects a server that is not a Lockstep node", async () => {
    const [address] = (await findFreeAddresses(1)) as [Address];
    const server = createServer((socket: Socket) => socket.end("220 good day\r\n"));
    closing.push(() => server.close());
    await new Promise<void>((resolve) => server.listen(address.port, address.host, () => resolve()));
    const { events } = link(address);
    await vi.waitFor(
      () => expect(events.refused).toEqual(["the program at that address is not a Lockstep node"]),
      patient,
    );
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
    client.made.send({ a: 1 });
    await vi.waitFor(() => expect(client.events.frames).toEqual([{ echo: { a: 1 } }]), patient);
    expect(client.events.down).toBe(0);
  });
});

describe("a node's admission control and quotas:", () => {
  const limits: Quotas = { greeting: 300, value: 300, strangers: 4, clients: 2, waiting: 1000 };
  const client = { protocol: "test", client: true } as const;

  /** Opens a raw connection that the test controls. */
  function call(address: Address) {
    const socket = connect(address);
    socket.on("error", () => {});
    const state = { closed: false };
    socket.on("close", () => (state.closed = true)).resume();
    closing.push(() => socket.destroy());
    return { socket, state };
  }

  it("rejects a caller without the key, and both sides report it", async () => {
    const { address, heard, told: logged, open } = await createNodeServer();
    await open();
    const refused: string[] = [];
    const other = new Link(address, Buffer.alloc(32, 9), hello, { refused: (reason) => refused.push(reason) });
    closing.push(() => other.close());
    await vi.waitFor(() => expect(refused).toEqual(["the node at that address uses a different key"]), patient);
    expect([other.isUp, heard]).toEqual([false, []]);
    const { socket, state } = call(address);
    socket.write(Buffer.concat([Buffer.from("lockstep/2 hello"), Buffer.alloc(64)]));
    await vi.waitFor(() => expect(state.closed).toBe(true), patient);
    expect(logged).toEqual(["rejected a connection that does not know the key"]);
  });

  it("closes a connection whose greeting is too slow, even if bytes keep arriving", async () => {
    const { address, open } = await createNodeServer(limits);
    const server = await open();
    const [silent, slow] = [call(address), call(address)];
    const greeting = Buffer.concat([Buffer.from("lockstep/2 hello"), Buffer.alloc(64)]);
    let at = 0;
    const trickle = setInterval(() => at < greeting.length && slow.socket.write(greeting.subarray(at, ++at)), 20);
    closing.push(() => clearInterval(trickle));
    await vi.waitFor(() => expect([silent.state.closed, slow.state.closed]).toEqual([true, true]), patient);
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
    const visitor = call(address);
    const events = { values: 0 };
    const channel = new Channel(visitor.socket, "caller", key, {
      proved: () => channel.send(client, 1000, 1000),
      value: () => events.values++,
      failed: () => {},
    });
    await vi.waitFor(() => expect(events.values).toBe(1), patient);
    return { ...visitor, channel };
  }

  it("closes a connection whose frame is incomplete or too long", async () => {
    const { address, open } = await createNodeServer(limits);
    await open();
    const unfinished = await connectAuthenticated(address);
    unfinished.socket.write(Buffer.from([0, 0, 1, 0, 7]));
    await vi.waitFor(() => expect(unfinished.state.closed).toBe(true), patient);
    const long = await connectAuthenticated(address);
    long.socket.write(Buffer.from([3, 0, 0, 0]));
    await vi.waitFor(() => expect(long.state.closed).toBe(true), patient);
  });

  it("disconnects a client that does not read its responses", async () => {
    const { address, open } = await createNodeServer({ ...limits, value: 60_000 });
    const server = await open();
    const { socket, channel } = await connectAuthenticated(address);
    socket.pause();
    const asking = setInterval(() => channel.send("x".repeat(200_000), 1e6, 1e9), 1);
    closing.push(() => clearInterval(asking));
    await vi.waitFor(() => expect(server.connectionCounts.clients).toBe(0), patient);
  });
});
