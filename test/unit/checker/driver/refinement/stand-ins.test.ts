/** Tests which includes are checked as stand-ins, and that a caller is free at every size that a verdict covers. */
import { describe, expect, it } from "vitest";
import { lowerForProof } from "../../../../../src/language/ir/index.ts";
import { diagnose } from "../../../language/ir/program.ts";
import { pinsOf, programAt } from "../../../language/ir/proof-lowering.ts";

const errorsIn = (...models: readonly string[]): readonly string[] =>
  diagnose(models.join("\n")).map(({ message }) => message);
const refusal = (text: string) => [expect.stringContaining(text)];

interface Parts {
  readonly server?: string;
  readonly caller?: string;
  readonly client?: string;
}

const service = (name: string, more = "", { server = "", caller = "Client", client = "" }: Parts = {}): string => `
model ${name}
message Ask from ${caller} to Server
message Answer from Server to ${caller}
network set carries Ask, Answer
process Server as server {
  on Ask { reply Answer }
  ${server}
}
process ${caller} as client {
  action ask { send Ask to server }
  ${client}
}
${more}`;
const system = (included: string, more = ""): string => `
model System
include ${included} as S with { Client = User }
process User as user {
  action ask { send S.Ask to S.server }
  on S.Answer { }
}
${more}`;
const [spec, impl] = [service("Spec"), service("Impl", "refines Spec with { }")];
const spy = "action look when up(client) { }";

describe("a chain of refinements", () => {
  const feed = (name: string, watcher: string, more = "", guard = "") => `
model ${name}
message Note from Server to ${watcher}
network set
process Server as server { action tell when not sent(Note) ${guard} { send Note to watcher } }
process ${watcher} as watcher { }
${more}`;
  const chain = (guard: string, mapping = "Client = Middle") => [
    feed("Feed", "Client"),
    feed("Mid", "Middle", `type Alias = Middle\nrefines Feed with { ${mapping} }`),
    feed("Low", "Lower", "refines Mid with { Middle = Lower }"),
    feed("Impl", "Last", "refines Low with { Lower = Last }", guard),
  ];
  const user = "model System\ninclude Feed as F with { Client = User }\nprocess User as user { }";

  it.each(["Client = Middle", "Client = Alias"])("hides a replaced receiver, mapped by %s, to its end", (mapping) => {
    expect(errorsIn(...chain("and up(watcher)", mapping), user)).toEqual(refusal("in Impl, Last stands for any user"));
    expect(errorsIn(...chain("and up(watcher)", mapping))).toEqual([]);
    expect(errorsIn(...chain("", mapping), user)).toEqual([]);
  });

  it("keeps a caller to which a middle model gives a field", () => {
    const client = "ghost told: Bool = False\non Answer { told := True }";
    const mid = service("Mid", "refines Spec with { Client = Peer }", { caller: "Peer", client });
    const low = (server: string) =>
      service("Low", "refines Mid with { Peer.told = told }", { caller: "Peer", client, server });
    expect(errorsIn(spec, mid, low(spy))).toEqual(refusal("cannot ask `up` about Peer"));
    expect(errorsIn(spec, mid, low(""), system("Spec"))).toEqual([]);
  });

  it("may be a cycle", () => {
    const cycle = [service("Spec", "refines Impl with { }"), impl];
    expect(errorsIn(...cycle, system("Spec"))).toEqual([]);
    expect(errorsIn(...cycle, system("Spec", "fault crash"))).toEqual(refusal("Spec stands in for Impl"));
  });
});

describe("rounds", () => {
  const rounds = (name: string) => `message Beat from ${name} to ${name}\nnetwork synchronous rounds 1 carries Beat`;
  const layer = (name: string, inner: string) =>
    service(`${name}Impl`, `include ${inner} as I with { Client = Server }\nrefines ${name} with { }`, {
      server: "on I.Answer { }",
    });
  const layers = [
    ...["Inner", "Middle", "Spec"].map((name) => service(name)),
    service("InnerMid", "refines Inner with { }"),
    service("InnerImpl", `${rounds("Server")}\nrefines InnerMid with { }`),
    layer("Middle", "Inner"),
    layer("Spec", "Middle"),
  ];

  it.each([rounds("User"), "include Spec as T with { Client = User }"])("at any depth conflict with %j", (more) => {
    expect(errorsIn(...layers, system("Spec", more))).toContainEqual(
      expect.stringContaining("InnerImpl and the rest of the system would share their rounds"),
    );
  });

  it("may be in one nested implementation", () => expect(errorsIn(...layers, system("Spec"))).toEqual([]));
});

describe("a specification without messages", () => {
  const cell = (name: string) => `model ${name}\nstate x: 0..2 = 0\naction bump when x = 0 { x := 1 }`;
  const cached = `${cell("Impl")}\nrefines Cell with { x = x }`;
  const user = (code: string) => `model System\ninclude Cell as C\n${code}`;

  it("can only be observed, if a model refines it", () => {
    const write = user("action write { C.x := 2 }");
    expect(errorsIn(cell("Cell"), cached, write)).toEqual(refusal("code outside `C` cannot use its `C.x`"));
    expect(errorsIn(cell("Cell"), cached, user("invariant Low: C.x < 2"))).toEqual([]);
    expect(errorsIn(cell("Cell"), write)).toEqual([]);
  });
});

describe("a variant of a specification", () => {
  const claimed = "model Claimed from Spec\ninvariant Asked: sent(Answer) => sent(Ask)";
  const crashing = (included: string) => system(included, "fault crash");

  it.each([
    ["Claimed", "Spec"],
    ["Spec", "Claimed"],
    ["Twice", "Sibling"],
  ])("makes %s stand in for what refines %s", (included, refined) => {
    const variants = `${claimed}\nmodel Twice from Claimed\nmodel Sibling from Spec`;
    const models = [spec, variants, service("Impl", `refines ${refined} with { }`)];
    expect(errorsIn(...models, crashing(included))).toEqual(refusal(`${included} stands in for Impl`));
    expect(errorsIn(...models, system(included))).toEqual([]);
  });

  it.each([
    ["has other steps", "model Other from Spec\nprocess Server { replace on Ask { } }"],
    ["refines its base", "model Other from Spec\nrefines Spec with { }"],
    ["is one of an implementation", "model Base from Spec\nrefines Spec with { }\nmodel Other from Base"],
  ])("is not restricted if it %s", (_, other) => expect(errorsIn(spec, impl, other, crashing("Other"))).toEqual([]));

  it("cannot make a caller by a smaller size", () => {
    const keyed = `${spec}\nparam Keys = 2\n${impl}\nparam Keys = 2`
      .replaceAll("message Ask", "message Ask { key: 1..Keys }")
      .replaceAll("send Ask", "send Ask { key: 1 }")
      .replaceAll("action ask", "on Answer { }\naction ask");
    const user = system("Small").replace("send S.Ask", "send S.Ask { key: 1 }");
    expect(errorsIn(keyed, "model Small from Spec\nreplace param Keys = 1", user)).toEqual(refusal("value of `key`"));
  });
});

describe("a caller", () => {
  const free = "action get(key in Key, s in Server) { send Get { key } to s }";
  const from = (domain: string) => free.replace("in Key", `in ${domain}`);
  const echo = (name: string, action: string, field = "Key") => `
model ${name}
param Keys = 1
param Servers = 1
type Key = 1..Keys
type Small = 1..min(Keys, 9)
message Get { key: ${field} } from Client to Server
network set
process Server as node[1..Servers] ordered { on Get { } }
process Client as client { ${action} }
`;
  const pair = (action: string, field?: string) =>
    `${echo("Echo", free)}${echo("Impl", action, field)}refines Echo with { }`;

  it.each<[string, readonly string[], string?]>([
    [free, []],
    [from("1..Keys"), []],
    [`action first { send Get { key: 1 } to node1 }\n${free}`, []],
    [from("Small"), ["Keys"]],
    [from("1..2 * Keys - 1"), ["Keys"]],
    [from("1..min(Keys, 9)"), ["Keys", "Servers"]],
    ["action get(s in Server) { send Get { key: 1 } to s }", ["Keys"]],
    ["action get(key in Key) { send Get { key } to node1 }", ["Servers"]],
    [from("Small"), ["Keys"], "Small"],
  ])("with %j fixes %j in a proof", (action, fixed, field) => {
    const program = programAt("m.spec", () => pair(action, field));
    const { value } = lowerForProof(program, program.models.get("Impl")!, [], { isFixed: () => false });
    expect(Object.keys(pinsOf(value!))).toEqual(fixed);
  });

  it.each(["1..Keys", "1..(Keys + 1) - 1"])("may take a field from %s", (range) => {
    const models = `${echo("Echo", from(range))}${echo("Impl", from(range))}refines Echo with { }`;
    const user = "model System\ninclude Echo as E with { Client = User }\nprocess User as user { }";
    expect(errorsIn(models.replaceAll("Keys = 1", "Keys = 3"), user)).toEqual([]);
  });

  it.each([
    [from("2..Keys"), "`get` has no parameter for every value of `key`"],
    [from("1..n").replace("action", "durable n: 1..3 = 1\naction"), "`get` does not take `key` from a type"],
    [free.replace("Server)", "Server, spare in 4..Keys)"), "`get` does not take `spare` from a type"],
    [free.replace(") {", ") when not sent(Get) {"), "`get` has a guard"],
    ["", "no action sends Get"],
  ])("is told what is wrong with %j", (action, problem) => {
    expect(errorsIn(pair(action).replaceAll("Keys = 1", "Keys = 3"))).toEqual(refusal(problem));
  });
});
