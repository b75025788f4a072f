/**
 * One call of each asynchronous function of Node. A probe prepares the call, and passes it to `watch`. The same probes run
 * in a real process and in a node.
 */
import crypto from "node:crypto";
import events from "node:events";
import fs from "node:fs";
import files from "node:fs/promises";
import http from "node:http";
import readline from "node:readline";
import { createInterface } from "node:readline/promises";
import stream, { PassThrough, Readable, Writable } from "node:stream";
import consumers from "node:stream/consumers";
import streams from "node:stream/promises";
import timers from "node:timers";
import delays from "node:timers/promises";
import util from "node:util";
import vm from "node:vm";
import zlib from "node:zlib";

/** By name. Each gets `watch`, and a folder of its own with the files `file` and `link`, and the folder `empty`. */
export const probes = {};

const withPromise = (owner, key, given) => owner[key](...given);
const withCallback = (owner, key, given) =>
  new Promise((resolve, reject) =>
    owner[key](...given, (error) => (error instanceof Error ? reject(error) : resolve())),
  );

/** `table` has the arguments of each function, or a function that makes them. `owner` may be such a function too. */
function add(prefix, owner, call, table) {
  for (const [key, given] of Object.entries(table))
    probes[`${prefix}.${key}`] = async (watch, folder) => {
      const make = (value) => (typeof value === "function" ? value(folder) : value);
      const [self, values] = [await make(owner), await make(given)];
      await watch(() => call(self, key, values));
      if (prefix === "FileHandle") await self.close();
    };
}

const each = (keys, given) => Object.fromEntries(keys.split(" ").map((key) => [key, given]));
const bytes = (size = 16) => Buffer.alloc(size, 1);
const nothing = () => {};

const ids = [process.getuid(), process.getgid()];
const at =
  (name, ...rest) =>
  (folder) => [`${folder}/${name}`, ...rest];
const pathCalls = {
  ...each("access lstat open readFile realpath rm stat statfs truncate unlink", at("file")),
  ...each("copyFile cp link rename symlink", (folder) => [`${folder}/file`, `${folder}/new`]),
  ...each("appendFile writeFile", at("new", "text")),
  ...each("chown lchown", at("file", ...ids)),
  ...each("utimes lutimes", at("file", 1, 1)),
  ...each("mkdir mkdtemp", at("new")),
  ...each("opendir readdir rmdir", at("empty")),
  chmod: at("file", 0o600),
  readlink: at("link"),
};
const opened =
  (name, flags, ...rest) =>
  (folder) => [fs.openSync(`${folder}/${name}`, flags), ...rest];
add("fs", fs, withCallback, {
  ...pathCalls,
  ...each("close fstat", opened("file", "r")),
  ...each("fdatasync fsync ftruncate", opened("new", "w")),
  exists: at("file"),
  fchmod: opened("new", "w", 0o600),
  fchown: opened("new", "w", ...ids),
  futimes: opened("new", "w", 1, 1),
  read: opened("file", "r", bytes(), 0, 1, 0),
  readv: opened("file", "r", [bytes()]),
  write: opened("new", "w", bytes()),
  writev: opened("new", "w", [bytes()]),
});
add("fs", fs, withPromise, { openAsBlob: at("file") });
add("fs/promises", files, withPromise, pathCalls);
probes["fs/promises.open"] = async (watch, folder) => (await watch(() => files.open(`${folder}/file`))).close();
probes["fs/promises.opendir"] = async (watch, folder) => (await watch(() => files.opendir(folder))).close();
probes["fs.opendir"] = async (watch, folder) => (await watch(() => util.promisify(fs.opendir)(folder))).close();
probes["Dir.read"] = async (watch, folder) => {
  const directory = fs.opendirSync(folder);
  await watch(() => directory.read()).finally(() => directory.close());
};
add("Dir", fs.opendirSync, withPromise, { close: [] });

const first = (owner, key, given) => {
  const source = owner[key](...given)[Symbol.asyncIterator]();
  return source.next().finally(() => void source.return());
};
const forReading = (folder) => files.open(`${folder}/file`);
const forWriting = (folder) => files.open(`${folder}/new`, "w");
add("FileHandle", forReading, withPromise, { ...each("close read readFile stat", []), readv: [[bytes()]] });
add("FileHandle", forReading, first, each("createReadStream readLines", []));
add("FileHandle", forReading, (file) => consumers.text(file.readableWebStream()), { readableWebStream: [] });
add("FileHandle", forWriting, (file) => withCallback(file.createWriteStream(), "end", ["text"]), {
  createWriteStream: [],
});
add("FileHandle", forWriting, withPromise, {
  ...each("appendFile write writeFile", ["text"]),
  ...each("datasync sync truncate", []),
  chmod: [0o600],
  chown: ids,
  utimes: [1, 1],
  writev: [[bytes()]],
});

const privateKey = crypto.createPrivateKey({
  key: Buffer.concat([Buffer.from("302e020100300506032b657004220420", "hex"), bytes(32)]),
  format: "der",
  type: "pkcs8",
});
add("crypto", crypto, withCallback, {
  ...each("prng pseudoRandomBytes randomBytes randomInt rng", [16]),
  checkPrime: [7n],
  generateKey: ["aes", { length: 128 }],
  generateKeyPair: ["ed25519"],
  generatePrime: [16],
  hkdf: ["sha256", "key", "salt", "info", 16],
  pbkdf2: ["password", "salt", 1, 16, "sha256"],
  randomFill: [bytes()],
  scrypt: ["password", "salt", 16, { N: 2 }],
  sign: [null, bytes(), privateKey],
  verify: [null, bytes(), privateKey, bytes(64)],
});

const aes = { name: "AES-CTR", counter: bytes(), length: 128 };
const hmac = { name: "HMAC", hash: "SHA-256" };
const hkdf = { name: "HKDF", hash: "SHA-256", salt: bytes(), info: bytes() };
const keyFor = (algorithm, ...uses) => crypto.subtle.importKey("raw", bytes(), algorithm, algorithm !== hkdf, uses);
add("subtle", crypto.subtle, withPromise, {
  ...each("decrypt encrypt", async () => [aes, await keyFor(aes, "decrypt", "encrypt"), bytes()]),
  deriveBits: async () => [hkdf, await keyFor(hkdf, "deriveBits"), 128],
  deriveKey: async () => [hkdf, await keyFor(hkdf, "deriveKey"), aes, false, ["encrypt"]],
  digest: ["SHA-256", bytes()],
  exportKey: async () => ["raw", await keyFor(hmac, "sign")],
  generateKey: [aes, false, ["encrypt"]],
  importKey: ["raw", bytes(), hmac, false, ["sign"]],
  sign: async () => [hmac, await keyFor(hmac, "sign"), bytes()],
  unwrapKey: async () => ["raw", bytes(), await keyFor(aes, "unwrapKey"), aes, hmac, false, ["sign"]],
  verify: async () => [hmac, await keyFor(hmac, "verify"), bytes(32), bytes()],
  wrapKey: async () => ["raw", await keyFor(hmac, "sign"), await keyFor(aes, "wrapKey"), aes],
});

add("zlib", zlib, withCallback, {
  ...each("brotliCompress deflate deflateRaw gzip", ["text"]),
  ...each("gunzip unzip", () => [zlib.gzipSync("text")]),
  brotliDecompress: () => [zlib.brotliCompressSync("text")],
  inflate: () => [zlib.deflateSync("text")],
  inflateRaw: () => [zlib.deflateRawSync("text")],
});
probes.CompressionStream = (watch) =>
  watch(() => consumers.text(webSource().pipeThrough(new CompressionStream("gzip"))));

add("timers/promises", delays, withPromise, { setImmediate: [], setTimeout: [1] });
add("timers/promises", delays, first, { setInterval: [1] });
add("scheduler", delays.scheduler, withPromise, { wait: [1], yield: [] });
for (const key of ["setImmediate", "setInterval", "setTimeout"])
  probes[`timers.${key}`] = (watch) =>
    watch(
      () =>
        new Promise((resolve) =>
          timers[key](function () {
            resolve(this.close?.());
          }),
        ),
    );

const source = () => Readable.from([Buffer.from("{}")]);
const sink = () => new Writable({ write: (_chunk, _encoding, done) => done() });
const webSource = () => ReadableStream.from([Buffer.from("{}")]);
add(
  "stream/consumers",
  consumers,
  withPromise,
  each("arrayBuffer blob buffer json text", () => [source()]),
);
const streamCalls = { finished: () => [source().resume()], pipeline: () => [source(), sink()] };
add("stream/promises", streams, withPromise, streamCalls);
add("stream", () => stream, withCallback, streamCalls);
add("stream", () => stream, first, { compose: () => [source(), new PassThrough()] });
add("Readable", source, withPromise, { ...each("every find forEach reduce some", [nothing]), toArray: [] });
add("Readable", source, withCallback, { destroy: [null] });
add("Writable", sink, withCallback, { destroy: [null], end: [], write: ["text"] });
add("ReadableStream", webSource, withPromise, { cancel: [], pipeTo: () => [new WritableStream()] });
add("ReadableStream", webSource, first, { pipeThrough: () => [new TextDecoderStream()], values: [] });
add("ReadableStreamDefaultReader", () => webSource().getReader(), withPromise, each("cancel read", []));
add("WritableStream", () => new WritableStream(), withPromise, each("abort close", []));
add("WritableStreamDefaultWriter", () => new WritableStream().getWriter(), withPromise, each("abort close write", []));

const bodyCalls = each("arrayBuffer blob bytes formData json text", []);
const form = { headers: { "content-type": "application/x-www-form-urlencoded" } };
add("Blob", () => new Blob(["{}"]), withPromise, each("arrayBuffer bytes text", []));
add("Blob", () => new Blob(["{}"]), first, { stream: [] });
add("Request", () => new Request("http://app", { method: "POST", body: "{}", ...form }), withPromise, bodyCalls);
add("Response", () => new Response("{}", form), withPromise, bodyCalls);

add("events", () => events, withPromise, { once: () => [source().resume(), "end"] });
probes["events.on"] = (watch) => watch(() => first(events, "on", [source().resume(), "end"]));
probes["util.aborted"] = (watch) => watch(() => util.aborted(AbortSignal.abort(), probes));
probes["util.callbackify"] = (watch) => watch(util.promisify(util.callbackify(async () => {})));
add("readline", readline, withCallback, {
  ...each("clearLine cursorTo", () => [sink(), 0]),
  clearScreenDown: () => [sink()],
  moveCursor: () => [sink(), 1, 1],
});
probes["Interface.question"] = (watch) => watch(() => createInterface(Readable.from(["yes\n"])).question(""));

// Later versions of Node add these.
const password = { message: "password", nonce: bytes(), parallelism: 1, tagLength: 16, memory: 8, passes: 1 };
if (crypto.argon2) add("crypto", crypto, withCallback, { argon2: ["argon2id", password] });
if (fs.glob) add("fs", fs, withCallback, { glob: at("*") });
if (files.glob) add("fs/promises", files, first, { glob: at("*") });
if (zlib.zstdCompress)
  add("zlib", zlib, withCallback, { zstdCompress: ["text"], zstdDecompress: () => [zlib.zstdCompressSync("text")] });

const emptyModule = Buffer.from("0061736d01000000", "hex");
add("WebAssembly", WebAssembly, withPromise, {
  ...each("compile instantiate", [emptyModule]),
  ...each("compileStreaming instantiateStreaming", () => [
    new Response(emptyModule, { headers: { "content-type": "application/wasm" } }),
  ]),
});
add("vm", vm, withPromise, { measureMemory: [{ execution: "eager" }] });

probes["import() of a file"] = (watch, folder) => watch(() => import(`${folder}/module.mjs`));
probes["import() of a package"] = async (watch, folder) => watch((await import(`${folder}/module.mjs`)).importPackage);
probes["import() within a package"] = async (watch, folder) =>
  watch((await import(`${folder}/node_modules/lazy/index.mjs`)).importPart);
probes["writing to the standard output"] = (watch) => watch(() => withCallback(fs, "write", [1, ""]));
probes["import() of a loaded file"] = (watch) => watch(() => import("./wait-probes.mjs"));
probes["import() of a built-in module"] = (watch) => watch(() => import("node:os"));

/** Runs `use` with the URL of a server of its own. */
async function serving(handle, use) {
  const server = http.createServer(handle);
  await withCallback(server, "listen", [0, "127.0.0.1"]);
  await use(`http://127.0.0.1:${server.address().port}`, server);
  server.close().closeAllConnections();
}
const respond = (_request, response) => response.end("text");
const post = (url, body) => fetch(url, { method: "POST", body }).then((response) => response.text());
const large = "x".repeat(200_000);
for (const [suffix, given] of [
  ["", [0]],
  [" with a host", [0, "127.0.0.1"]],
  [" with a host name", [0, "localhost"]],
])
  probes[`Server.listen${suffix}`] = async (watch) => {
    const server = http.createServer();
    await watch(() => withCallback(server, "listen", given)).finally(() => server.close());
  };
for (const key of ["close", "getConnections"])
  probes[`Server.${key}`] = (watch) => serving(respond, (_url, server) => watch(() => withCallback(server, key, [])));
for (const key of ["get", "request"])
  probes[`http.${key}`] = (watch) =>
    serving(respond, (url) => watch(() => events.once(http[key](url).end(), "response")));
probes.fetch = (watch) => serving(respond, (url) => watch(() => fetch(url)));
probes["the body of a request"] = (watch) =>
  serving(
    (request, response) => watch(() => consumers.text(request)).then(() => response.end()),
    (url) => post(url, large),
  );
probes["the body of a response"] = (watch) =>
  serving(
    (_request, response) => response.end(large),
    (url) => fetch(url).then((response) => watch(() => response.text())),
  );
