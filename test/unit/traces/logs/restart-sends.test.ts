/** Tests logs whose `restart` line omits the messages that the model sends. */
import { expect, it } from "vitest";
import { logOf, runConform } from "./command-run.ts";

const model = `model Rejoin
message Hello from Client to Server
network unordered capacity 2
process Client as client {
  action idle { }
  on restart { send Hello to server }
}
process Server as server { on Hello { } }
fault restart { total: 1 }
fault loss { total: 1 }
`;

const hello = { message: "Hello", from: "client", to: "server", fields: {} };

it.each([
  ["no line", 3, {}, []],
  ["the restart", 0, { msg: { sent: [hello] } }, []],
  ["its receipt", 0, {}, [{ node: "server", action: "on Hello", msg: { received: hello } }]],
  ["its loss", 0, {}, [{ fault: "loss", msg: hello }]],
])("is undecided unless the log shows a message of a restart: %s gives exit %d", async (_name, code, fields, more) => {
  const lines = [
    { node: "client", action: "idle" },
    { fault: "crash", node: "client" },
    { fault: "restart", node: "client", ...fields },
    ...more,
  ];
  const result = await runConform(model, logOf("Rejoin", ["client", "server"], lines, { msg: true }));
  expect(result.code).toBe(code);
  expect(result.text.includes("the model sends Hello on restart")).toBe(code !== 0);
});
