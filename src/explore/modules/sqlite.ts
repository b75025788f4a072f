/**
 * SQLite writes its files in native code, so a search would change the real database, and each run would see the rows of
 * earlier ones. A node therefore opens a database file for reading only, and is refused when it writes.
 */

import { statSync } from "node:fs";
import { isUrl } from "../../base/support/index.ts";
import { usesFiles } from "../../instrumentation/interception/index.ts";
import { currentActivity } from "../runtime/index.ts";

type Method = (...given: unknown[]) => unknown;

/** Wraps the methods of a database or a statement, so that the code cannot catch the error of a write and go on. */
function guardWrites(target: Record<string, Method | undefined>, refuse: () => unknown): object {
  for (const key of ["exec", "pragma", "prepare", "run", "get", "all"]) {
    const method = target[key];
    if (!method) continue;
    target[key] = (...given) => {
      try {
        const result = method.apply(target, given);
        return key === "prepare" ? guardWrites(Object(result), refuse) : result;
      } catch (error) {
        throw String(error).includes("readonly database") ? refuse() : error;
      }
    };
  }
  return target;
}

/** Wraps the database class of the module `name`. `option` is the module's spelling of the read-only option. */
export function readOnlyDatabase(real: unknown, name: string, option: string): unknown {
  function open(target: Method, [file, options = {}]: unknown[], subclass: object = target): object {
    const create = (settings: unknown) => Reflect.construct(target, [file, settings], subclass as Method);
    const isFile = isUrl(file) || (typeof file === "string" && !/^$|:memory:|mode=memory/.test(file));
    if (!isFile || Object(options)[option]) return create(options);
    const advice =
      `It writes the SQLite database ${file}. Nodes cannot change the real disk, so keep the data in a store. ` +
      `To replace ${name}, add to the options:\n\n  standIns: { "${name}": "./its-stand-in.js" },`;
    const refuse = () => currentActivity()!.refuse("io", usesFiles, advice);
    if (!statSync(file as string | URL, { throwIfNoEntry: false })) throw refuse();
    return guardWrites(create({ ...Object(options), [option]: true }), refuse);
  }
  return new Proxy(real as Method, { construct: open, apply: (target, _self, given) => open(target, given) });
}
