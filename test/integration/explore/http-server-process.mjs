/**
 * A real server for `real-http.suite.ts`, on a free loopback port. It sends its parent the port, and `progress` at each
 * request and pause. It answers a message with its `closes`, once no request is open.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { createServer } from "./http-programs.mjs";

const closes = [];
let requests = 0;

function pause() {
  process.send("progress");
  return sleep(Math.random() * 30);
}

const server = createServer(JSON.parse(process.argv[2]), pause, closes);
server.prependListener("request", () => {
  requests++;
  process.send("progress");
});
server.listen(0, "127.0.0.1", () => process.send(server.address().port));
process.on("disconnect", () => process.exit());
process.on("message", async () => {
  while (closes.length < requests) await sleep(1);
  process.send(closes);
});
