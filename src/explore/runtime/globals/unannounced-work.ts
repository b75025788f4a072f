/**
 * The asynchronous functions of the platform that create no async resource. Only a hook shows their calls, so they are
 * also replaced wherever code has kept them. Compiling WebAssembly becomes a task of the node, and the rest is refused.
 */
import { hasFrame } from "../../../instrumentation/interception/index.ts";
import { currentFrames } from "../errors/source-lines.ts";
import { attempt } from "../step/activity.ts";
import { standInAdvice } from "../step/stand-in-advice.ts";
import type { Realm } from "../values/realm.ts";
import type { Patches, Substitute } from "./patches.ts";
import { settleLater } from "./thread-pool.ts";

interface UnannouncedWork {
  readonly name: string;
  readonly owner: object;
  readonly key: string;
  readonly substitute: Substitute;
}

const refused =
  (name: string): Substitute =>
  ({ activity }) => {
    throw activity.refuse(
      "io",
      `calls \`${name}\``,
      `The search cannot control when it ends. ${standInAdvice(activity)}`,
    );
  };

const asTask =
  (run: (source: never, imports: never) => unknown) =>
  (name: string): Substitute =>
  ({ activity, original }, source, imports) =>
    // Node compiles its HTTP parser when `Headers` or `Response` is first used, and nothing waits for that.
    hasFrame(currentFrames(), /^node:internal\/deps\/undici/)
      ? original()
      : settleLater(
          activity,
          name,
          attempt(() => run(source, imports)),
        );

/** Leaves out the functions that this version of Node lacks. */
export function unannouncedWork(realm: Realm): readonly UnannouncedWork[] {
  const api = realm.WebAssembly;
  const compile = (source: BufferSource) => new api.Module(source);
  function instantiate(source: BufferSource | WebAssembly.Module, imports?: WebAssembly.Imports) {
    if (source instanceof api.Module) return new api.Instance(source, imports);
    const module = compile(source);
    return { module, instance: new api.Instance(module, imports) };
  }
  const functions: readonly (readonly [object | undefined, string, (name: string) => Substitute])[] = [
    [api, "WebAssembly.compile", asTask(compile)],
    [api, "WebAssembly.instantiate", asTask(instantiate)],
    [api, "WebAssembly.compileStreaming", refused],
    [api, "WebAssembly.instantiateStreaming", refused],
    [realm.Atomics, "Atomics.waitAsync", refused],
    [process.getBuiltinModule("node:vm"), "vm.measureMemory", refused],
    [Reflect.get(process.getBuiltinModule("node:worker_threads"), "locks"), "locks.request", refused],
  ];
  return functions.flatMap(([owner, name, substituteFor]) => {
    const key = name.split(".")[1]!;
    return owner && key in owner ? { name, owner, key, substitute: substituteFor(name) } : [];
  });
}

export function hookUnannouncedWork(patches: Patches, realm: Realm): void {
  for (const { owner, key, substitute } of unannouncedWork(realm)) patches.hook(owner, key, substitute);
}
