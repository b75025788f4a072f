/**
 * Tests every fault on every network with every way of receiving a message. In each cell, either a model fails only with
 * the fault, or there is a diagnostic. Conversely, no fault makes a correct request and reply fail.
 */
import { describe, expect, it } from "vitest";
import { type FaultKind, settingsOfFaults } from "../../../../src/language/ir/program/settings.ts";
import { parse } from "../../../../src/language/syntax/index.ts";
import { check, expectOutcome, holds, invalid, notLive, run, violated, warned } from "./check.ts";

const networks: Readonly<Record<string, string>> = {
  unordered: "unordered capacity 1",
  fifo: "fifo capacity 1 each",
  set: "set",
  synchronous: "synchronous rounds 1",
  handshake: "unordered capacity 0",
};

const handler = "on Data { take(msg.genuine) }";
const inbox = "on round 1 { if inbox(Data)[client] != None { take(inbox(Data)[client].value.genuine) } }";

/** The server's code for each way of receiving, and the networks that allow it. */
const ways: Readonly<Record<string, { readonly code: string; readonly on: readonly string[] }>> = {
  handler: { code: handler, on: ["unordered", "fifo", "set", "handshake"] },
  reply: { code: `${handler}\n task poll { step first { send Poll to client } }`, on: ["unordered", "fifo", "set"] },
  inbox: { code: inbox, on: ["synchronous"] },
  sent: { code: "action see(genuine in Bool) when got = 0 and sent(Data { genuine }) { take(genuine) }", on: ["set"] },
  task: {
    code: "task wait { step see { pick genuine in Bool where sent(Data { genuine })\n take(genuine) } }",
    on: ["set"],
  },
  inFlight: { code: handler, on: Object.keys(networks) },
};

const claims = {
  arrives: "property Arrives: eventually server.got > 0",
  once: "invariant Once: server.got <= 1",
  genuine: "invariant Genuine: not server.fooled",
  kept: "step invariant Kept: server.got >= old(server.got)",
  inTime: "invariant InTime: expired(server.lease) => expired(client.lease)",
};

interface Row {
  readonly settings: string;
  readonly claim: string;
  /** Whether the fault adds or removes messages, which a formula about the messages in flight can detect. */
  readonly changesMessages?: true;
  /** The exit code and the diagnostic for the networks or ways that the fault cannot affect. */
  readonly except?: Readonly<Record<string, readonly [number, string]>>;
}

const noEffect = [warned, "has no effect on"] as const;
const noConnection = [invalid, "no connection to reset"] as const;
const cannotForge = [invalid, "the attacker cannot forge"] as const;
const wouldMiss = [invalid, "`sent` would miss"] as const;

const rows: Readonly<Record<FaultKind, Row>> = {
  crash: { settings: "of: Server", claim: claims.arrives },
  restart: { settings: "of: Server, total: 1", claim: claims.kept },
  loss: {
    settings: "of: Data",
    claim: claims.arrives,
    changesMessages: true,
    except: { set: [invalid, "fault-on-set"], handshake: noEffect },
  },
  duplication: {
    settings: "of: Data",
    claim: claims.once,
    changesMessages: true,
    except: { set: [invalid, "fault-on-set"], synchronous: noEffect, handshake: noEffect },
  },
  disconnect: {
    settings: "",
    claim: claims.arrives,
    changesMessages: true,
    except: { set: noConnection, synchronous: noConnection, handshake: noConnection },
  },
  partition: { settings: "", claim: claims.arrives, except: { sent: noEffect, task: noEffect } },
  pause: { settings: "of: Server", claim: claims.arrives },
  drift: { settings: "of: Client", claim: claims.inTime },
  byzantine: { settings: "of: Client", claim: claims.genuine, changesMessages: true },
  attacker: {
    settings: "of: Data",
    claim: claims.genuine,
    changesMessages: true,
    except: { synchronous: cannotForge, handshake: cannotForge, sent: wouldMiss, task: wouldMiss },
  },
};

function modelOf(network: string, way: string, rest: string): string {
  const hasRounds = network === "synchronous";
  const sending = (statement: string) => `{ posts := 1; start lease; ${statement} }`;
  const post =
    way === "reply"
      ? `on Poll when posts = 0 ${sending("reply Data { genuine: True }")}`
      : `${hasRounds ? "on round 0" : "action post when posts = 0"} ${sending("send Data { genuine: True } to server")}`;
  return `model M
    message Data { genuine: Bool } from Client to Server
    ${way === "reply" ? "message Poll from Server to Client" : ""}
    network ${networks[network]}${way === "reply" && network !== "set" ? " overflow block" : ""}
    process Client as client {
      durable posts: 0..1 = 0
      durable timer lease: 0..1
      ${post}
    }
    process Server as server {
      volatile got: 0..2 = 0
      durable fooled: Bool = False
      durable timer lease: 0..1
      procedure take(isGenuine: Bool) {
        got := min(got + 1, ${network === "set" ? 1 : 2}); fooled := not isGenuine; start lease
      }
      ${way === "inFlight" && hasRounds ? inbox : ways[way]!.code}
    }
    fair weak model
    terminal when True
    ${rest}`;
}

it("has every network of the grammar", () => {
  const [{ expected = "" } = {}] = parse({ path: "m.spec", text: "model M network 1" }).diagnostics;
  expect([...expected.match(/(?<=`)\w+(?=`)/g)!, "handshake"].sort()).toEqual(Object.keys(networks).sort());
});

describe.each(Object.keys(networks).flatMap((network) => Object.keys(ways).map((way) => [network, way] as const)))(
  "network %s, %s",
  (network, way) => {
    if (!ways[way]!.on.includes(network)) {
      it("is rejected", async () => expect((await run(modelOf(network, way, ""))).code).toBe(invalid));
      return;
    }
    const counted =
      network === "set"
        ? "invariant Counted: server.got > 0 => inFlight(Data)"
        : "invariant Counted: copies(Data) + server.got = client.posts";

    it("holds without faults", async () => {
      expectOutcome(await check(modelOf(network, way, [...Object.values(claims), counted].join("\n"))), holds);
    });

    it.each(Object.keys(settingsOfFaults) as FaultKind[])("fault %s", async (kind) => {
      const { settings, changesMessages, except } = rows[kind];
      const claim = way === "inFlight" && changesMessages ? counted : rows[kind].claim;
      const [exit, diagnostic] = except?.[network] ?? except?.[way] ?? [claim === claims.arrives ? notLive : violated];
      expectOutcome(await check(modelOf(network, way, `${claim}\nfault ${kind} { ${settings} }`)), exit, diagnostic);
    });
  },
);

function requestAndReply(network: string): string {
  const ask = "{ asked := True; send Ask to server }";
  const [client, server] =
    network === "synchronous"
      ? [
          `on round 0 ${ask}\non round 2 { done := inbox(Answer)[server] != None }`,
          "on round 1 when inbox(Ask)[client] != None { stored := True; send Answer to client }",
        ]
      : [
          `action ask when not asked ${ask}\non Answer { done := True }`,
          // A step has at most one handshake.
          network === "handshake"
            ? "on Ask { stored := True }\naction answer when stored { send Answer to client }"
            : "on Ask { stored := True; reply Answer }",
        ];
  return `model M
    message Ask from Client to Server
    message Answer from Server to Client
    network ${networks[network]!.replace("rounds 1", "rounds 2")}
    process Client as client {
      durable asked: Bool = False
      durable done: Bool = False
      durable timer lease: 0..1 = 1
      ${client}
    }
    process Server as server { durable stored: Bool = False\n${server} }
    invariant Stored: client.done => server.stored
    reachable Answered: client.done
    terminal when True`;
}

describe.each(Object.keys(networks))("a correct request and reply on network %s", (network) => {
  it.each(Object.keys(settingsOfFaults) as FaultKind[])("holds under fault %s, if that is allowed", async (kind) => {
    const { settings, except } = rows[kind];
    const [exit, diagnostic] = except?.[network] ?? [holds];
    let model = `${requestAndReply(network)}\nfault ${kind} { ${settings.replace("Data", "Ask")} }`;
    // An attacker can flood the server, so the model has to say what a full network does.
    if (kind === "attacker") model = model.replace(/capacity 1( each)?/, "$& overflow block");
    expectOutcome(await check(model), exit, diagnostic);
  });
});
