/** Tests the parsing of typed requests, including omitted parts and misspellings. */
import { expect, it } from "vitest";
import { requestOf } from "../../../../src/conformance/cluster/clients/requests.ts";
import { register } from "../simulation/register.ts";
import { systemWith } from "./running-system.ts";

const server = { recover: () => ({}), step: () => undefined };
const system = systemWith({ model: "lock.spec", processes: { Server: server } }, "examples/lock/lock.spec");
const read = (line: string) => requestOf(line.split(" "), system, "somebody");

it("infers the sender and recipient if there is only one choice", () => {
  expect(read("Request")).toEqual({ to: "server", message: { type: "Request", from: "c1" } });
  expect(read("c2: Release server")).toEqual({ to: "server", message: { type: "Release", from: "c2" } });
});

it("suggests corrections", () => {
  expect(read("c1: Reqest server")).toBe("unknown request `Reqest`: did you mean `Request`?");
  expect(read("c1: Request servr")).toBe("there is no node `servr`: Request can be sent to server");
  expect(read("c1: Request now server")).toBe("`now` is not a field: write fields as `NAME=VALUE`");
  expect(read("c3: Request server")).toBe("`c3` cannot send Request: its senders are c1, c2");
});

it("suggests a field name", () => {
  const { outside } = systemWith(register, "test/unit/conformance/simulation/register.spec");
  expect(outside.validateMessage(["Replica"], { type: "Ask", from: "r2", opration: 1 })).toBe(
    "invalid Ask: there is no field `opration`: did you mean `operation`?",
  );
});

it("passes an unknown request to the code if it resembles no known one", () => {
  expect(read("c1: status server")).toEqual({ to: "server", message: { type: "status", from: "c1" } });
});
