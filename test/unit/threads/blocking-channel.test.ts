/** Tests blocking calls to a worker thread. */
import { runInNewContext } from "node:vm";
import { Worker } from "node:worker_threads";
import { expect, it, onTestFinished } from "vitest";
import { BlockingChannel, sendReply } from "../../../src/threads/index.ts";

/** A worker that echoes a request, except for `hold`, which it answers only before the next one. */
function echo(): BlockingChannel<string, string> {
  const channel = new BlockingChannel<string, string>();
  const program = `
    const end = require("node:worker_threads").workerData;
    const sendReply = ${sendReply};
    let held;
    end.port.on("message", ([call, request]) => {
      if (held) sendReply(end, held, "held");
      held = request === "hold" && call;
      if (!held) sendReply(end, call, request);
    });`;
  const worker = new Worker(program, {
    eval: true,
    execArgv: [],
    workerData: channel.threadEnd,
    transferList: [channel.threadEnd.port],
  });
  onTestFinished(async () => void (await worker.terminate()));
  return channel;
}

it("can wait again after a timeout", () => {
  const channel = echo();
  expect(channel.call("hold", 0.01)).toBeUndefined();
  channel.post("release");
  expect(channel.wait(30)).toBe("held");
  expect(channel.call("next", 30)).toBe("next");
});

it("discards the reply to a caller that was terminated", () => {
  const channel = echo();
  expect(() => runInNewContext("channel.call('hold', Infinity)", { channel }, { timeout: 100 })).toThrow("timed out");
  expect([channel.call("first", 30), channel.call("second", 30)]).toEqual(["first", "second"]);
});
