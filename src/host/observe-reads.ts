/** Finds the files that users' code imports or reads, by observing the layer below Node's file functions and loaders. */
import { constants } from "node:fs";
import { bindingOf } from "../conformance/interception/io-functions.ts";
import { noteInput } from "./input-files.ts";

let isObserving = false;

/** Passes each file that is opened for reading to `noteInput`. The hooks stay, because others are installed on top of them. */
export function observeReads(): void {
  if (isObserving) return;
  isObserving = true;
  const binding: Record<string, unknown> = bindingOf("fs") ?? {};
  const note = ([path, flags]: readonly unknown[]) => {
    if ((typeof path === "string" || Buffer.isBuffer(path)) && (Number(flags) & constants.O_WRONLY) === 0)
      noteInput(String(path));
  };
  for (const name of ["open", "openFileHandle", "readFileUtf8", "ReadFileJob"]) {
    const real = binding[name];
    if (typeof real !== "function") continue;
    binding[name] = new Proxy(real, {
      apply(target, self, args) {
        note(args);
        return Reflect.apply(target, self, args);
      },
      construct(target, args) {
        note(args);
        return Reflect.construct(target, args);
      },
    });
  }
}
