/** Tests that a fault query, such as `up(p)`, sees the model's faults wherever it is written. */
import { describe, expect, it } from "vitest";
import { createSession } from "../../../e2e/docs/session.ts";

/** For each fault, a condition on the process type `Node` that only this fault makes false. */
const conditions = [
  ["crash { total: 1 }", "up(Node) = Node"],
  ["pause { total: 1 }", "paused(Node) = {}"],
  ["byzantine { atOnce: 1 }", "byzantine(Node) = {}"],
  ["byzantine { atOnce: 1 }", "correct(Node) = Node"],
  ["partition { total: 1 }", "not partitioned()"],
  ["partition { total: 1 }", "not partitioned(Node, Node)"],
];

function run(theory: string, body: string) {
  const session = createSession(200);
  session.files.set("t.spec", `theory T\n${theory}`);
  session.files.set(
    "m.spec",
    `use "t.spec"
    model M
    message Ping from Node to Node
    process Node as n[1..2] {
      durable pinged: Bool = False
      action ping when not pinged { pinged := True; broadcast Ping }
      on Ping { }
    }
    terminal when True
    ${body}`,
  );
  return session.run(["m.spec"]);
}

describe("in a theory", () => {
  it.each(conditions)("an axiom sees `fault %s`: %s", async (fault, condition) => {
    const [theory, mapping] = [`type Node axiom Calm: ${condition}`, "satisfies T with { Node = Node }"];
    expect((await run(theory, mapping)).code).toBe(0);
    expect((await run(theory, `fault ${fault} ${mapping}`)).code).toBe(12);
  });

  it("an imported definition sees a partition", async () => {
    const { code } = await run("define calm = not partitioned()", "fault partition { total: 1 } invariant Calm: calm");
    expect(code).toBe(12);
  });
});

describe("in a parameter", () => {
  it.each(conditions)("it is an error under `fault %s`: %s", async (fault, condition) => {
    const body = `param Calm = ${condition} invariant I: Calm`;
    expect((await run("", body)).text).not.toContain("constant-expected");
    expect((await run("", `fault ${fault} ${body}`)).text).toContain("error[constant-expected]");
  });

  it.each(conditions)("also through definitions, which do see `fault %s`: %s", async (fault, condition) => {
    const body = `fault ${fault} define inner = ${condition} define calm = inner invariant I: calm`;
    expect((await run("", `${body} param P = calm`)).text).toContain("error[constant-expected]");
    expect((await run("", body)).code).toBe(12);
  });
});
