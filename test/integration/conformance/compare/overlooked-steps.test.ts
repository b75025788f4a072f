/** Tests wrong steps that another path, another choice of the adversary or a model with larger bounds could excuse. */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { lockstep, type Options, type Process, type Protocol, simulate } from "../../../../src/index.ts";
import { withOfferedAccept } from "../../../offered-accept.ts";

const folder = mkdtempSync(path.join(tmpdir(), "lockstep-overlooked-"));
afterAll(() => rmSync(folder, { recursive: true }));
let models = 0;

function modelOf(text: string): string {
  const file = path.join(folder, `${models++}.spec`);
  writeFileSync(file, `model Sample\n${text}\nterminal when True\n`);
  return file;
}

type Failure = Pick<Error, "message"> & Pick<Options, "replay">;

const failureOf = (protocol: Protocol, options: Options): Promise<Failure> =>
  withOfferedAccept((more) => lockstep(protocol, {}, { ...options, ...more })).then(
    () => ({ message: "nothing was found" }),
    (error: Failure) => error,
  );

/** Expects that the search fails with this text, and that its saved trace does too. */
async function expectFailure(protocol: Protocol, options: Options, text: string): Promise<void> {
  const { message, replay } = await failureOf(protocol, options);
  expect(message).toContain(text);
  expect(replay).toBeDefined();
  expect((await failureOf(protocol, { ...options, replay: replay! })).message).toContain(text);
}

const expectPass = async (protocol: Protocol, options: Options): Promise<void> =>
  expect((await failureOf(protocol, options)).message).toBe("nothing was found");

const notAllowed = "the code takes a step that the model does not allow";

describe.each(["tables", "interpreter"] as const)("with the engine %s", (engine) => {
  const options = { engine };

  const outbox = (step: Process["step"]): Protocol => ({
    model: modelOf(`process Server as server {
      volatile dirty: Bool = False
      action create { dirty := True }
      action update { dirty := True }
      action flush when dirty { dirty := False }
    }`),
    processes: { Server: { matching: "inferred", recover: () => ({ dirty: false }), step } },
    goal: {
      missing: (states: ReadonlyMap<string, { readonly dirty: boolean }>) =>
        states.get("server")!.dirty ? "not flushed" : undefined,
    },
  });

  it("checks the goal after each step that leads to a product state, and not only after the first", async () => {
    const forgetting = (input: string) =>
      outbox((_state, { type }) => {
        if (type === "flush") return { state: { dirty: false } };
        if (type === "start") return undefined;
        return { state: { dirty: true }, ...(type !== input && { later: { type: "flush", after: 100 } }) };
      });
    await expectPass(forgetting("none"), options);
    for (const input of ["create", "update"]) await expectFailure(forgetting(input), options, "not flushed");
  });

  it.each(["flush", "poll"])("checks the goal after the timer %s has fired without an effect", async (timer) => {
    const later = { type: timer, after: 100 };
    const polling = (isRepeated: boolean) =>
      outbox(({ dirty }, { type }) => {
        if (type === "start") return { later };
        if (type === "create") return { state: { dirty: true } };
        if (type !== timer) return undefined;
        return dirty || isRepeated ? { state: { dirty: false }, later } : undefined;
      });
    await expectPass(polling(true), options);
    await expectFailure(polling(false), options, "not flushed");
  });

  it("checks the goal after a repeated message whose only effect is to cancel a timer", async () => {
    const model = modelOf(`message Data { n: 1..2 } from Sender to Receiver
    message Ack { n: 1..2 } from Receiver to Sender
    network set
    process Sender as sender {
      volatile acked: 0..2 = 0
      action resend when acked < 2 { send Data { n: acked + 1 } to receiver }
      on Ack { if msg.n > acked { acked := msg.n } }
    }
    process Receiver as receiver { on Data { reply Ack { n: msg.n } } }`);
    const later = { type: "resend", after: 100 };
    const cancellingFrom = (least: number): Protocol => ({
      model,
      processes: {
        Sender: {
          recover: () => ({ acked: 0 }),
          step({ acked }, { type, n }) {
            if (type === "start") return { later };
            if (type === "resend")
              return acked < 2 ? { send: { type: "Data", to: "receiver", n: acked + 1 }, later } : undefined;
            if (n > acked) return { state: { acked: n } };
            return acked >= least ? { later: { type: "resend", after: null } } : undefined;
          },
        },
        Receiver: {
          recover: () => ({}),
          step: (_state, { type, n }) => (type === "Data" ? { send: { type: "Ack", to: "sender", n } } : undefined),
        },
      },
      goal: {
        missing: (states: ReadonlyMap<string, { readonly acked: number }>) =>
          states.get("sender")!.acked === 2 ? undefined : "not acknowledged",
      },
    });
    await expectPass(cancellingFrom(2), options);
    await expectFailure(cancellingFrom(1), options, "not acknowledged");
  });

  it.each([
    ["Data", "End"],
    ["End", "Data"],
  ])("checks the goal after the code has dropped a message that the model leaves waiting: %s, %s", async (...types) => {
    const model = modelOf(`${types.map((type) => `message ${type} from Sender to Receiver`).join("\n")}
    network unordered capacity 2
    process Sender as sender {
      volatile begun: Bool = False
      action go when ¬begun { begun := True; send Data to receiver; send End to receiver }
    }
    process Receiver as receiver {
      volatile got: Bool = False
      volatile done: Bool = False
      on Data { got := True }
      on End when got { done := True }
    }`);
    const send = ["Data", "End"].map((type) => ({ type, to: "receiver" }));
    const sender: Process = {
      recover: () => ({ begun: false }),
      step: ({ begun }, { type }) => (type === "go" && !begun ? { state: { begun: true }, send } : undefined),
    };
    const dropping: Process = {
      recover: () => ({ got: false, done: false }),
      step: (state, { type }) => {
        if (type === "Data") return { state: { ...state, got: true } };
        return type === "End" && state.got ? { state: { ...state, done: true } } : undefined;
      },
    };
    const reaching = (field: string): Protocol => ({
      model,
      processes: { Sender: sender, Receiver: dropping },
      goal: {
        requests: [{ type: "go", to: "sender", once: true }],
        missing: (states: ReadonlyMap<string, Record<string, boolean>>) =>
          states.get("receiver")![field] ? undefined : `not ${field}`,
      },
    });
    await expectPass(reaching("got"), options);
    await expectFailure(reaching("done"), options, "not done");
  });

  it("does not cut a round that is right only for another message of a Byzantine process", async () => {
    const model = modelOf(`type Order = Retreat | Attack
    message Say { order: Order } from General to General
    network synchronous rounds 1
    process General as g[1..2] ordered {
      volatile decision: Option<Order> = None
      on round 0 { if self = g1 { send Say { order: Attack } to g2 } }
      on round 1 {
        if self = g2 { decision := Some(if inbox(Say)[g1] = Some({ order: Attack }) then Attack else Retreat) }
      }
    }
    fault byzantine { atOnce: 1 }`);
    const assuming = (order: string): Protocol => {
      const step: Process["step"] = (_state, { round, inbox }, { name }) => {
        if (round === 0 && name === "g1") return { send: { type: "Say", to: "g2", order: "Attack" } };
        return round === 1 && name === "g2" ? { state: { decision: inbox.Say?.g1?.order ?? order } } : undefined;
      };
      return { model, processes: { General: { recover: () => ({ decision: null }), step } } };
    };
    await expectPass(assuming("Retreat"), options);
    await expectFailure(assuming("Attack"), options, notAllowed);
  });

  it("replays a trace that ends with an overdue urgent action", async () => {
    const model = modelOf(`process Server as server {
      volatile held: Bool = False
      volatile timer lease: 0..2
      action take when ¬held { held := True; start lease }
      urgent action giveUp when held ∧ expired(lease) { held := False; stop lease }
    }`);
    const waiting = (after: number): Protocol => {
      const step: Process["step"] = ({ held }, { type }) => {
        if (type === "take" && !held) return { state: { held: true }, later: { type: "lease", after: 2000 } };
        if (type === "lease") return { later: { type: "drop", after } };
        return type === "drop" ? { state: { held: false } } : undefined;
      };
      return { model, processes: { Server: { matching: "inferred", recover: () => ({ held: false }), step } } };
    };
    await expectFailure(waiting(5000), options, "server lets time pass");
    const { replay } = await failureOf(waiting(5000), options);
    await expectPass(waiting(0), { ...options, replay: replay! });
  });

  it.each([
    "action close { open := False } action reopen { open := True }",
    "action switchTo(value in Bool) { open := value }",
    "action flip { pick value in Bool; open := value }",
  ])("compares the code for each value that the adversary gives a global variable: %s", async (actions) => {
    const model = modelOf(`state open: Bool = True\n${actions}
    process Server as server {
      volatile sold: Bool = False
      action sell when open { sold := True }
    }`);
    const selling = (uses: readonly string[]): Protocol => {
      const step: Process["step"] = (_state, { type, shared }) =>
        type === "sell" && (shared?.open ?? true) ? { state: { sold: true } } : undefined;
      return { model, processes: { Server: { uses, matching: "inferred", recover: () => ({ sold: false }), step } } };
    };
    await expectPass(selling(["open"]), options);
    await expectFailure(selling([]), options, notAllowed);
  });

  it("does not count a message as an answer if `isAnswer` returns undefined", async () => {
    const replying = (reply: object): Protocol => ({
      ...outbox((_state, { type }) =>
        type === "create" ? { state: { dirty: true }, send: { type: "Reply", to: "client", ...reply } } : undefined,
      ),
      goal: { requests: [{ type: "create" }], isAnswer: ({ ok }) => ok, missing: () => undefined },
    });
    await expectPass(replying({ ok: true }), options);
    await expectFailure(replying({ error: "busy" }), options, "no node answered create");
    await expect(simulate(replying({ error: "busy" }), { seeds: 1 })).rejects.toThrow("no node answered create");
  });

  it.each(["expired(lease)", "over"])(
    "does not let a request stand for a timer of an action that is urgent when %s",
    async (guard) => {
      const model = modelOf(`process Server as server {
      volatile held: Bool = False
      volatile over: Bool = False
      volatile timer lease: 0..2
      action take when ¬held { held := True; start lease }
      action notice when expired(lease) ∧ ¬over { over := True }
      urgent action giveUp when held ∧ ${guard} { held := False; over := False; stop lease }
    }`);
      const waiting = (after: number | null): Protocol => {
        const step: Process["step"] = ({ held, over }, { type }) => {
          if (type === "take" && !held) return { state: { held: true, over }, later: { type: "lease", after: 2000 } };
          if (type === "lease") return { state: { held, over: true }, later: { type: "giveUp", after } };
          return type === "giveUp" && over ? { state: { held: false, over: false } } : undefined;
        };
        return {
          model,
          processes: { Server: { matching: "inferred", recover: () => ({ held: false, over: false }), step } },
        };
      };
      await expectPass(waiting(0), options);
      await expectFailure(waiting(5000), options, "server lets time pass");
      // Without any timer, it is the caller's duty to request an action that no expiry enables.
      if (guard === "over") await expectPass(waiting(null), options);
      else await expectFailure(waiting(null), options, "server lets time pass");
    },
  );

  it("checks the goal without a node that never restarts", async () => {
    const waiting = (restart: string, hasDetector: boolean): Protocol => ({
      model: modelOf(`message Copy from Primary to Backup
      message Ack from Backup to Primary
      network unordered capacity 1
      process Primary as primary {
        volatile phase: Idle | Waiting | Done = Idle
        action write when phase = Idle { phase := Waiting; send Copy to backup }
        action notice when ¬up(backup) ∧ phase = Waiting { phase := Done }
        on Ack { phase := Done }
      }
      process Backup as backup { on Copy { reply Ack } }
      fault crash { of: Backup, total: 1, restart: ${restart} }`),
      processes: {
        Primary: {
          ...(hasDetector && { detector: () => ({ type: "notice" }) }),
          recover: () => ({ phase: "Idle" }),
          step: ({ phase }, { type }) => {
            if (type === "write" && phase === "Idle")
              return { state: { phase: "Waiting" }, send: { type: "Copy", to: "backup" } };
            const isOver = type === "Ack" || (type === "notice" && hasDetector && phase === "Waiting");
            return isOver ? { state: { phase: "Done" } } : undefined;
          },
        },
        Backup: {
          recover: () => ({}),
          step: (_state, { type }) => (type === "Copy" ? { send: { type: "Ack", to: "primary" } } : undefined),
        },
      },
      goal: { missing: (states) => (states.get("primary").phase === "Waiting" ? "still waiting" : undefined) },
    });
    await expectPass(waiting("True", false), options);
    await expectPass(waiting("False", true), options);
    await expectFailure(waiting("False", false), options, "still waiting");
  });

  it("applies the rule for requests beyond a limit that the action enumerates up to", async () => {
    const model = modelOf(`param Max = 3
    process Server as server {
      volatile balance: 0..Max = 0
      action deposit(n in 1..3) { balance += n }
    }`);
    const crediting = (largest: number): Protocol => {
      const step: Process["step"] = ({ balance }, { type, n }) =>
        type === "deposit" ? { state: { balance: balance + (n === 3 ? largest : n) } } : undefined;
      return {
        model,
        grow: ["Max"],
        processes: { Server: { matching: "inferred", recover: () => ({ balance: 0 }), step } },
      };
    };
    await expectPass(crediting(3), options);
    await expectFailure(crediting(6), options, "one request takes deposit more than once");
  });
});
