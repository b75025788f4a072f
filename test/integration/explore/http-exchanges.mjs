/** A server and requests to it, which must give the same results in a search as on a real socket. */
import http from "node:http";
import { Readable } from "node:stream";
import { brotliCompressSync, gzipSync } from "node:zlib";

async function read(stream) {
  const chunks = [];
  for await (const chunk of stream) chunks.push(chunk);
  return Buffer.concat(chunks).toString("latin1");
}

const routes = {
  async echo(response, request) {
    const { method, url, headers } = request;
    const seen = JSON.stringify([
      method,
      url,
      headers["content-type"],
      headers["content-digest"],
      headers.cookie,
      await read(request),
    ]);
    response.end(seen.replace(/-+formdata-[\w-]+/g, "boundary").replace(/boundary\\r\\n"/, 'boundary"'));
  },
  cookies: (response) => response.writeHead(201, "Made", { "set-cookie": ["a=1", "b=2"], list: ["x", "y"] }).end(),
  redirect: (response, { url }) => response.writeHead(Number(url.slice(-3)), { location: "/echo" }).end(),
  redirectTo: (response, { headers }) => response.writeHead(302, { location: headers.to }).end(),
  loop: (response) => response.writeHead(302, { location: "/loop" }).end(),
  bytes: (response) => response.end(Buffer.of(0, 255, 128)),
  gzip: (response) => response.setHeader("content-encoding", "gzip").end(gzipSync("text")),
  brotli: (response) => response.setHeader("content-encoding", "br").end(brotliCompressSync("text")),
  chunks: (response) => response.write("a\r\n0\r\n", () => setTimeout(() => response.end("é"), 1)),
  gzipParts(response) {
    const bytes = gzipSync("some longer text");
    response.setHeader("content-encoding", "gzip").write(bytes.subarray(0, 18));
    setTimeout(() => response.end(bytes.subarray(18)), 1);
  },
  pipe: (response, request) => request.pipe(response),
  empty: (response) => response.writeHead(204).end(),
  hints: (response) => response.writeEarlyHints({ link: "</a>; rel=preload" }, () => response.end("late")),
  reset: (response) => response.destroy(),
  silent() {},
};

export const createServer = () =>
  http.createServer((request, response) => routes[/\w+/.exec(request.url)[0]](response, request));

const ownHeaders = (list) => list.filter(([name]) => !/^(?:date|connection|keep-|transfer-|content-length)/.test(name));

async function viaFetch(...given) {
  try {
    const response = await fetch(...given);
    const { status, statusText, redirected, url, headers } = response;
    const body = Buffer.from(await response.arrayBuffer()).toString("latin1");
    return [status, statusText, redirected, new URL(url).pathname, ownHeaders([...headers]), body];
  } catch (error) {
    return `${error} (${error.cause?.code})`.replace(/@.*/, "");
  }
}

export const viaHttp = (url, { body, ...options } = {}, client = http) =>
  new Promise((resolve) => {
    const request = client.request(url, options, async (response) => {
      const { statusCode, statusMessage, headers } = response;
      resolve([statusCode, statusMessage, ownHeaders(Object.entries(headers)), await read(response)]);
    });
    request.on("error", ({ code }) => resolve(code));
    if (options.timeout) request.on("timeout", () => request.destroy());
    if (body instanceof Readable) body.pipe(request);
    else request.end(body);
  });

const post = (body, more) => ({ method: "POST", body, duplex: "half", ...more });

function form() {
  const data = new FormData();
  data.append('a"b', "1\n2");
  data.append("file", new Blob([Buffer.of(255)], { type: "image/png" }), "a.png");
  return data;
}

export async function exchangeAll(origin, send = viaFetch) {
  const results = [];
  const exchange = async (path, init) => results.push([send.name, path, await send(`${origin}/${path}`, init)]);
  for (const path of Object.keys(routes)) if (!/redirect|silent/.test(path)) await exchange(path);
  for (const status of [301, 303, 307]) await exchange(`redirect?${status}`, post("a"));
  for (const redirect of ["manual", "error"]) await exchange("redirect?302", { redirect });
  await exchange("echo?a=é b#c", post("é", { headers: { Cookie: "a=1" } }));
  await exchange("echo", post(Uint8Array.of(255, 0)));
  await exchange("echo", post(Readable.from([Buffer.from("a"), Buffer.from("b")])));
  await exchange("pipe", post("x".repeat(70_000)));
  await exchange("bytes", { method: "HEAD" });
  await exchange("silent", { signal: AbortSignal.timeout(5) });
  return results;
}

/** The requests that only one of the two clients can make. */
export async function exchangeOthers(origin) {
  const results = [];
  for (const to of ["http://[", "data:,a", "", "/echo/\xc3\xa9", `${origin.replace("//", "//a:b@")}/echo`])
    results.push(await viaFetch(`${origin}/redirectTo`, { headers: { to } }));
  const original = await fetch(`${origin}/redirect?303`, post("a", { headers: { "content-digest": "a" } }));
  for (const response of [original, original.clone()]) {
    const change = async () => response.headers.set("a", "b");
    results.push([response.redirected, response.url.slice(-5), await change().catch(String), await response.text()]);
  }
  for (const body of [new URLSearchParams({ a: "b c" }), form(), new Blob(["a", "b"], { type: "a/b" }), {}])
    results.push(await viaFetch(`${origin}/echo`, post(body)));
  results.push(await viaFetch(new Request(`${origin}/echo`, post(Uint8Array.of(255)))));
  results.push(await viaFetch(`${origin}/echo`, { body: "a" }));
  results.push(await viaHttp(`${origin}/silent`, { timeout: 5 }));
  return results;
}

export async function misuseFetch(origin) {
  const url = `${origin}/echo`;
  const request = new Request(url, post("once"));
  const stream = ReadableStream.from([Buffer.from("once")]);
  const badHeaders = [
    ["content-length", "9"],
    ["content-length", "x"],
    ["transfer-encoding", "chunked"],
    ["expect", "1"],
    ["a b", ""],
  ];
  const results = [];
  for (const given of [
    [request],
    [request],
    [url, post(stream, { duplex: undefined })],
    [url, post(stream)],
    [url, post(stream)],
    [`${origin}/redirect?307`, post(Readable.from(["a"]))],
    [url, new Request(url, { method: "DELETE" })],
    ["/echo"],
    [url.replace("//", "//user:password@")],
    [url.replace("http", "ftp")],
    [url, { body: form() }],
    [url, { redirect: "never" }],
    [url, { signal: {} }],
    [url, { signal: AbortSignal.abort("early") }],
    [url, { headers: { "content-length": "3" } }],
    ...["put", "purge", "TRACE"].map((method) => [url, { method }]),
    ...badHeaders.map((header) => [`${origin}/silent`, post("abc", { headers: [header] })]),
  ])
    results.push(await viaFetch(...given));
  for (const read of [(response) => response.text(), (response) => response.body.getReader().read()]) {
    const controller = new AbortController();
    const response = await fetch(new Request(url), { signal: controller.signal });
    controller.abort(new Error("reason"));
    results.push(await read(response).catch(String));
  }
  return results;
}
