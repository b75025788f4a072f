/** Tests the URLs of queues, and that no output contains their passwords. */
import { describe, expect, it } from "vitest";
import { movePasswords, parseAddress } from "../../../src/queue/address.ts";

describe("the URL of a queue", () => {
  it("has a host, and optionally a user, a port and a database", () => {
    expect(parseAddress("redis://queue.test", {})).toEqual({
      host: "queue.test",
      port: 6379,
      database: 0,
      tls: false,
      label: "redis://queue.test",
    });
    expect(parseAddress("rediss://ci@[::1]:7000/2", { LOCKSTEP_QUEUE_PASSWORD: "a", REDIS_PASSWORD: "b" })).toEqual({
      host: "::1",
      port: 7000,
      database: 2,
      tls: true,
      username: "ci",
      password: "a",
      label: "rediss://[::1]:7000/2",
    });
  });

  it.each([
    ["redis://:hush@h", "hush"],
    ["redis://hush@h", "hush"],
    ["redis://ci:hush%2F%40@h:1/1", "hush/@"],
    ["redis://ci:hush/#?a=@%:@h", "hush/#?a=@%:"],
  ])("%s has its password moved out of the arguments", (url, password) => {
    const address = parseAddress(url, {});
    expect(address.password).toBe(password);
    for (const args of [["worker", url], ["m.spec", `--queue=${url}`], [url]]) {
      const moved = movePasswords(args, {});
      expect(moved.args.join(" ")).not.toContain("hush");
      expect(parseAddress(moved.args.at(-1)!.replace("--queue=", ""), moved.environment)).toEqual(address);
    }
  });

  it.each([
    "",
    "h:1",
    "ci:hush@h",
    "http://:hush@h",
    "redis://",
    "redis://h:0",
    "redis://h/x",
    "redis://h?password=hush",
  ])("%s is invalid, and is not quoted", (url) => {
    const { args, environment } = movePasswords(["--queue", url], {});
    expect(args[1]).not.toContain("hush");
    for (const text of [url, args[1]!]) expect(() => parseAddress(text, environment)).toThrow(/^invalid(?!.*hush)/);
  });

  it("leaves other arguments alone", () => {
    const args = ["a:b@c.spec", "--set", "N=3", "--run=ssh me@there", "--queue", "redis://h:1/2"];
    expect(movePasswords(args, {})).toEqual({ args, environment: {} });
  });
});
