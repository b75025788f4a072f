/** Tests that nothing but messages can cross between a component and the system that includes its specification. */
import { describe, expect, it } from "vitest";
import { diagnose, modelOf } from "../../../language/ir/program.ts";
import { check, summary } from "../../search/liveness/check.ts";

/** Text that is added to each of the three models, or to one of their processes. */
interface Parts {
  readonly spec?: string;
  readonly specServer?: string;
  readonly impl?: string;
  readonly server?: string;
  readonly mapping?: string;
  readonly system?: string;
  readonly app?: string;
}

const common = `
message Ask from Caller to Server
message Answer from Server to Caller
network set carries Ask, Answer
process Caller as c[1..2] ordered { action ask { send Ask to server } }
terminal when True`;

const specOf = ({ spec = "", specServer = "" }: Parts) => `model Spec ${common}
${spec}
process Server as server {
  durable done: Bool = False
  action work when not done { done := True }
  on Ask when done { reply Answer }
  ${specServer}
}
`;

const implOf = ({ impl = "", server = "", mapping = "Server.done = done" }: Parts) => `model Impl ${common}
${impl}
process Server as server {
  durable done: Bool = False
  durable waiting: Set<Caller> = {}
  action work when not done { done := True }
  on Ask from p { insert p into waiting }
  action answer(p in waiting) when done { send Answer to p }
  ${server}
}
process Disk as disk[1..2] ordered { }
refines Spec with { ${mapping} }
`;

const systemOf = ({ system = "", app = "" }: Parts) => `model System
include Spec as S with { Caller = App }
process App as app[1..2] ordered {
  durable told: Bool = False
  action ask { send S.Ask to S.server }
  on S.Answer { told := True }
  ${app}
}
invariant Done: forall p in App: p.told => S.server.done
terminal when True
${system}
`;

const all = (parts: Parts = {}): string => specOf(parts) + implOf(parts) + systemOf(parts);
const guarded = (condition: string): string => `action look when ${condition} { }`;

function expectRefusal(text: string, message: string): void {
  const errors = diagnose(text).map(({ rule, message }) => ({ rule, message }));
  expect(errors).toContainEqual(
    expect.objectContaining({ rule: "refinement", message: expect.stringContaining(message) }),
  );
  expect(errors.filter(({ rule }) => rule !== "refinement")).toEqual([]);
}

describe("an implementation", () => {
  it.each<[Parts, string]>([
    [{ server: guarded("not up(c1)") }, "cannot ask `up` about Caller"],
    [{ server: guarded("not up(c1)"), impl: "fault crash { of: Caller }" }, "`up` about Caller"],
    [{ server: guarded("up(waiting) = {}") }, "`up` about Caller"],
    [{ server: guarded("paused(c1)") }, "`paused` about Caller"],
    [{ server: guarded("correct(c1)") }, "`byzantine` about Caller"],
    [{ server: guarded("partitioned(self, waiting)") }, "`partitioned` about Caller"],
    [{ server: guarded("partitioned()") }, "whether there is a partition"],
    [{ server: guarded("partitioned(self)") }, "whether there is a partition"],
    [{ server: guarded("isDown"), impl: "define isDown = not up(c1)" }, "`up` about Caller"],
    [{ server: guarded("both(up(c1))"), impl: "define both(b: Bool) = b and b" }, "`up` about Caller"],
    [
      { server: `define lives(n: 0..2): Bool = if n = 0 then up(c1) else lives(n - 1)\n${guarded("lives(2)")}` },
      "`up` about Caller",
    ],
    [{ server: "volatile sees: Bool = up(c1)" }, "`up` about Caller"],
    [{ server: "ghost saw: Bool = False\naction look { saw := up(c1) }" }, "`up` about Caller"],
    [{ mapping: "Server.done = done and up(c1)" }, "`up` about Caller"],
    [{ server: guarded("enabled(c1.ask)") }, "whether `ask` is enabled"],
    [{ server: `durable timer t: 0..1\n${guarded("enabled(tick)")}` }, "whether `tick` is enabled"],
  ])("cannot observe a caller by %j", (parts, message) => expectRefusal(specOf(parts) + implOf(parts), message));

  it("cannot observe a process that only receives, if a system replaces it", () => {
    const listener = "message Note from Server to Listener\nnetwork set\nprocess Listener as listener { }";
    const parts = { spec: listener, impl: listener, server: guarded("up(listener)") };
    expect(diagnose(specOf(parts) + implOf(parts))).toEqual([]);
    const text = all({ ...parts, system: "process Log as log { }" }).replace("= App", "= App, Listener = Log");
    expectRefusal(text, "but in Impl, Listener stands for any user of Spec");
  });

  it("must have a caller at every size, if the specification has one by default", () => {
    const parts = { spec: "param Keys = 1", impl: "param Keys = 2" };
    const text = (specOf(parts) + implOf(parts))
      .replaceAll("message Ask", "message Ask { key: 1..Keys }")
      .replaceAll("send Ask", "send Ask { key: 1 }");
    expectRefusal(text, "cannot send every Ask");
  });

  it("is told that it must have as many servers as its specification", () => {
    const replicated = implOf({}).replace("as server", "as s[1..2] ordered").replace("to server", "to s1");
    expect(diagnose(specOf({}) + replicated)).toMatchObject([
      {
        message: "Server in Spec has 1 member, but it is mapped to Server, which has 2",
        hint: expect.stringContaining("the numbers must be equal"),
      },
    ]);
  });

  it("is told to keep `fault loss` away from the messages of its specification", () => {
    const impl = "message Write from Server to Disk\nnetwork unordered\nfault loss";
    expect(diagnose(specOf({}) + implOf({ impl }))).toMatchObject([
      { hint: expect.stringMatching(/^list only the other messages in `of`; .* must stay on a `network set`/) },
    ]);
  });
});

describe("a system", () => {
  const variant = (edit: string) => `model Edited from System\n${edit}`;
  const rounds = (name: string) => `message Beat from ${name} to ${name}\nnetwork synchronous rounds 1 carries Beat`;
  const own = (name: string) => `message Ping from ${name} to ${name}\nnetwork unordered carries Ping`;

  it.each<[Parts, string]>([
    [{ system: "fault restart { of: App, total: 1, dropsReplies: True }" }, "`dropsReplies` adds a field"],
    [{ system: "fault byzantine { of: App }" }, "can be Byzantine"],
    [{ system: "fault attacker" }, "the attacker can forge"],
    [{ system: "fault partition" }, "`fault partition` cannot affect its S.Server"],
    [{ system: "fault partition { partial: True }" }, "`fault partition` cannot affect its S.Server"],
    [{ system: "fault crash" }, "`fault crash` cannot affect its S.Server"],
    [{ system: "fault pause" }, "`fault pause` cannot affect its S.Server"],
    [{ system: `${own("App")}\nfault disconnect` }, "`fault disconnect` cannot affect its S.Server"],
    [
      {
        specServer: "urgent action hurry when not done { done := True }",
        app: "durable timer t: 0..1",
      },
      "stands in for Impl, and depends on time",
    ],
    [{ system: "fault partition { of: App }", app: guarded("partitioned(self, S.server)") }, "about S.Server"],
    [{ system: "fault partition { of: App }", app: guarded("partitioned()") }, "whether there is a partition"],
    [{ app: guarded("up(S.server)") }, "`up` about S.Server"],
    [{ system: "invariant Up: up(S.server)" }, "`up` about S.Server"],
    [{ app: guarded("enabled(S.server.work)") }, "whether `work` is enabled"],
    [{ system: "invariant Idle: enabled(S.server.work) or S.server.done" }, "whether `work` is enabled"],
    [{ system: "initially not S.server.done" }, "cannot use its `done`"],
    [
      {
        spec: "ghost seen: Bool = False",
        mapping: "Server.done = done, seen = False",
        app: "action a { S.seen := True }",
      },
      "cannot use its `S.seen`",
    ],
    [{ specServer: guarded("up(c1)") }, "so it cannot ask `up` about App"],
    [{ specServer: guarded("enabled(c1.ask)") }, "so it cannot ask whether `ask` is enabled"],
    [{ impl: rounds("Disk"), system: rounds("App") }, "would share their rounds"],
    [{ impl: rounds("Disk"), system: "include Spec as T with { Caller = App }" }, "would share their rounds"],
    [
      { impl: `${own("Disk")}\nfault attacker { of: Ping }`, system: `${own("App")}\nfault attacker { of: Ping }` },
      "would share their attacker",
    ],
    [{ system: variant("process S.Server { replace action work when False { } }") }, "a variant cannot change `S`"],
    [{ system: variant('process S.Server { remove work because "unused" }') }, "cannot remove its `work`"],
    [
      { system: variant("ghost worked: Bool = False\nprocess S.Server { after work { worked := True } }") },
      "a variant cannot change `S`",
    ],
  ])("is refused with %j", (parts, message) => expectRefusal(all(parts), message));

  it("is told to limit a fault to the processes outside every stand-in", () => {
    const errors = diagnose(all({ system: "include Spec as T with { Caller = App }\nfault crash" }));
    expect(errors.map(({ hint }) => hint)).toEqual(Array(2).fill(expect.stringContaining("write `of: {App}`")));
  });

  it("cannot replace two callers by one process", () => {
    const admin =
      "message Wipe from Admin to Server\nnetwork set\nprocess Admin as admin { action wipe { send Wipe to server } }";
    const handler = "on Wipe { }";
    expectRefusal(
      all({ spec: admin, impl: admin, specServer: handler, server: handler }).replace("= App", "= App, Admin = App"),
      "one for one",
    );
  });

  it("cannot read a variable of a nested stand-in", () => {
    const spec = "state open: Bool = False";
    const inner = all({ spec, mapping: "Server.done = done, open = False" });
    const outer = (code: string) => `${inner}\nmodel Outer\ninclude System as M\n${code}`;
    expectRefusal(outer(guarded("M.S.open")), "code outside `M.S` cannot use its `M.S.open`");
    expectRefusal(outer("fault crash"), "cannot affect its M.S.Server");
    expect(diagnose(outer("invariant Closed: not M.S.open"))).toEqual([]);
  });

  it("may have faults, time and fault queries on each side of the boundary", async () => {
    const parts: Parts = {
      impl: "fault crash { of: Disk, total: 1 }\nfault partition { of: {Server, Disk}, total: 1 }",
      server: `durable timer t: 0..1\n${guarded("up(disk1) and not partitioned(self, Disk) and enabled(work)")}`,
      system: "fault crash { of: App, total: 1 }\nfault partition { of: App, total: 1 }",
      app: `durable timer t: 0..1\n${guarded("up(app1) and not partitioned(self, App) and sent(S.Answer)")}`,
    };
    expect(summary(await check(modelOf(specOf(parts) + implOf(parts))))).toBe("Spec: holds");
    expect(summary(await check(modelOf(all(parts))))).toBe("Done: holds");
  });

  it("may have any fault once it includes the implementation", () => {
    const flat = variant("replace include Impl as S with { Caller = App }\nfault partition\nfault crash");
    expect(diagnose(all({ system: flat }))).toEqual([]);
  });
});
