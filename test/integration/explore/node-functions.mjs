/** Lists the functions of the running version of Node that may be asynchronous, by reflection. */
import { open, opendir } from "node:fs/promises";

const builtin = (name) => process.getBuiltinModule(name);
const modules = `child_process crypto dgram dns events fs http https net readline stream timers tls util vm worker_threads zlib`;
const promiseModules = "dns/promises fs/promises stream/consumers stream/promises timers/promises";

const [file, folder] = [await open(import.meta.filename), await opendir(import.meta.dirname)];
await Promise.all([file.close(), folder.close()]);

/** Every function of these counts. */
const asynchronousOwners = {
  ...Object.fromEntries(promiseModules.split(" ").map((name) => [name, builtin(name)])),
  subtle: SubtleCrypto.prototype,
  scheduler: Object.getPrototypeOf(builtin("timers/promises").scheduler),
  FileHandle: Object.getPrototypeOf(file),
  WebAssembly,
};

/** A function of these counts if its text or a synchronous twin suggests it. */
const otherOwners = {
  ...Object.fromEntries(modules.split(" ").map((name) => [name, builtin(name)])),
  ...Object.fromEntries(
    [Blob, Request, Response, ReadableStream, ReadableStreamDefaultReader, WritableStream, WritableStreamDefaultWriter]
      .concat(builtin("stream").Readable, builtin("stream").Writable, builtin("fs").Dir)
      .map(({ name, prototype }) => [name.replace(/^_/, ""), prototype]),
  ),
  Server: builtin("net").Server.prototype,
  Interface: builtin("readline/promises").Interface.prototype,
};

/** The methods of streams and bodies are wrappers, whose text shows nothing. */
const wrappers = /^(?:Re(?:quest|sponse)|Blob)\.(?!clone|slice)|^Readable\.(?:every|find|forEach|reduce|some|toArray)$/;
const mayWait = (name, owner, key) =>
  `${key}Sync` in owner || wrappers.test(name) || /^async |\b(?:callback|cb)\b|Promise/.test(owner[key]);

/** Getters are read only on modules, where they load a function or mark it as deprecated. */
function functionsOf(owner) {
  const isReadable = (key) =>
    !Object.hasOwn(owner, "constructor") || "value" in Object.getOwnPropertyDescriptor(owner, key);
  return Object.getOwnPropertyNames(owner).filter(
    (key) => /^(?!constructor$)[a-z]\w*(?<!Sync)$/.test(key) && isReadable(key) && typeof owner[key] === "function",
  );
}

/** Names such as `fs.readFile` and `Blob.text`. */
export const asynchronousFunctions = Object.entries({ ...asynchronousOwners, ...otherOwners }).flatMap(
  ([prefix, owner]) =>
    functionsOf(owner).flatMap((key) =>
      prefix in asynchronousOwners || mayWait(`${prefix}.${key}`, owner, key) ? `${prefix}.${key}` : [],
    ),
);
