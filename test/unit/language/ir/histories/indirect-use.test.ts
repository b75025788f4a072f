/** Tests histories that are used indirectly: in a refinement mapping, and in the handler of a handshake. */
import { expect, it } from "vitest";
import { main } from "../../../../../src/apps/cli/main.ts";
import { createFakeHost } from "../../../apps/cli/fake-host.ts";

const forgetful = `model Forgetful
object Cell { state value: 0..1 = 0  op read(): 0..1 { return value } }
history ops: Cell by Client
message Answer from Server to Client
network unordered capacity 0
process Server as server { action answer { send Answer to client } }
process Client as client {
  action read when idle(ops, self) { invoke ops.read() }
  on Answer when ¬idle(ops, self) { respond ops with 1 }
}
`;

async function printed(text: string): Promise<string> {
  const host = createFakeHost(new Map([["m.spec", text]]));
  await main(["m.spec", "--engine", "interpreter"], host);
  return host.written.map((one) => one.text).join("");
}

it("a response delivered by a handshake appears in the counterexample", async () => {
  expect(await printed(`${forgetful}invariant One: linearizable(ops)`)).toContain("no order explains read() → 1");
});

it("a history used only by a refinement mapping gets a monitor", async () => {
  const constant = "model Constant state fine: Bool in Bool terminal when True\n";
  const text = `${constant}${forgetful}refines Constant with { fine = linearizable(ops) }`;
  expect(await printed(text)).toContain("refinement Constant violated");
});
