/**
 * Runs the generated HTTP programs of `real-http.suite.ts`, both in a search and on real sockets. `pause` takes any amount
 * of time: it is a call in a search, and a short random sleep otherwise.
 */
import http from "node:http";

const pieces = { small: "piece", large: "x".repeat(70_000) };

/** `closes` gets an entry for each request, which says whether the handler had ended its response when that closed. */
export const createServer = ({ handler, hasLength }, pause, closes) =>
  http.createServer(async (request, response) => {
    response.on("close", () => closes.push(response.writableEnded ? "ended" : "cut"));
    request.resume();
    if (hasLength) response.setHeader("content-length", handler.map((step) => pieces[step]).join("").length + 1);
    for (const step of handler)
      if (step === "pause") await pause();
      else if (step === "headers") response.flushHeaders();
      else if (step === "destroy") return response.destroy();
      else if (step === "reset") return request.socket.resetAndDestroy();
      else response.write(pieces[step]);
    response.end(".");
  });

async function viaFetch(url, { method, body, abort }, controller) {
  const events = [];
  try {
    const response = await fetch(url, { method, body, signal: controller.signal });
    events.push(response.status);
    if (abort === "afterHeaders") controller.abort();
    if (abort === "body") await response.body.cancel().catch(() => {});
    else events.push((await response.text()).length);
  } catch ({ name, message, cause }) {
    events.push(cause ? `${name}: ${message}: ${cause.name} ${cause.code}` : name);
  }
  return events;
}

async function viaHttp(url, { method, body, abort }, controller) {
  const events = [];
  const closed = (stream) => new Promise((resolve) => stream.on("close", resolve));
  let responseClosed;
  const request = http.request(url, { method }, (response) => {
    let length = 0;
    responseClosed = closed(response);
    events.push(response.statusCode);
    response.on("data", (chunk) => (length += chunk.length));
    response.on("end", () => events.push(controller.signal.aborted ? "end" : length));
    response.on("error", ({ message, code }) => events.push(`response: ${message} ${code}`));
    if (abort === "afterHeaders") controller.abort();
    if (abort === "body") response.destroy();
  });
  controller.signal.onabort = () => request.destroy();
  request.on("error", ({ code }) => events.push(`request: ${code}`));
  await closed(request.end(body));
  await responseClosed;
  return events;
}

/** Returns the events of each request, as one text. */
export async function runClient(program, pause, url) {
  const results = [];
  for (let count = 0; count < program.requests; count++) {
    const controller = new AbortController();
    if (program.abort === "anyTime") pause().then(() => controller.abort());
    results.push((await (program.client === "fetch" ? viaFetch : viaHttp)(url, program, controller)).join(", "));
  }
  return results.join("; ");
}
