/** Requests as people write them, with what is left out, and what is misspelt. */
import { expect, it } from "vitest";
import { requestOf } from "../../../../src/conformance/cluster/clients/requests.ts";
import { register } from "../simulation/register.ts";
import { systemWith } from "./running-system.ts";

const server = { recover: () => ({}), step: () => undefined };
const system = systemWith({ model: "lock.spec", processes: { Server: server } }, "examples/lock/lock.spec");
const read = (line: string) => requestOf(line.split(" "), system, "somebody");

it("knows who asks whom where there is no choice", () => {
  expect(read("Request")).toEqual({ to: "server", message: { type: "Request", from: "c1" } });
  expect(read("c2: Release server")).toEqual({ to: "server", message: { type: "Release", from: "c2" } });
});

it("says what was meant", () => {
  expect(read("c1: Reqest server")).toBe("nobody knows `Reqest`: did you mean `Request`?");
  expect(read("c1: Request servr")).toBe("there is no node `servr`: Request goes to server");
  expect(read("c1: Request now server")).toBe("`now` is no field: they are written `NAME=VALUE`");
  expect(read("c3: Request server")).toBe("there is no `c3` that sends Request: it comes from c1, c2");
});

it("says which field was meant", () => {
  const { outside } = systemWith(register, "test/unit/conformance/simulation/register.spec");
  expect(outside.validateMessage(["Replica"], { type: "Ask", from: "r2", opration: 1 })).toBe(
    "of Ask: there is no field `opration`: did you mean `operation`?",
  );
});

it("leaves it to the code what neither of the two is", () => {
  expect(read("c1: status server")).toEqual({ to: "server", message: { type: "status", from: "c1" } });
});
