/** The first `import()` of a module reads its file asynchronously, so other requests can run meanwhile. */
import { currentActivity, waitIfSlow } from "../runtime/index.ts";
import type { ModuleCopy } from "./module-copy.ts";
import type { ModuleRecord } from "./module-record.ts";

export class ImportReads {
  /** By wait: the imports that share it, which continue together and in order. Undefined once it has ended. */
  readonly state = new Map<string, (() => void)[] | undefined>();

  /** Returns undefined if the import need not wait. `isLoading` says that a module's top-level code has not ended. */
  start(
    from: ModuleRecord,
    target: ModuleRecord,
    { status }: ModuleCopy,
    isLoading: boolean,
  ): Promise<void> | undefined {
    const node = currentActivity()?.node;
    if (!node || from.typeScript?.requiresImports) return undefined;
    // Saved failures expect a task in the application's HTTP requests, unless those are plain calls.
    const { connections, hosts } = node.network;
    const isTask = from.package === undefined && !isLoading && connections.size > 0 && !hosts.usesPlainCalls;
    const key = isTask || this.state.has(target.file) ? target.file : `short ${target.file}`;
    if (!this.state.has(key)) {
      // The status of a package depends on whether the nodes share it, which must not change their steps.
      if (target.package === undefined && (status !== "new" || target.kind === "external")) return undefined;
      const callback = () => {
        for (const resume of this.state.get(key)!) resume();
        this.state.set(key, undefined);
      };
      this.state.set(key, []);
      if (isTask) node.timers.create({ callback, delay: 0, repeats: false, task: "import" });
      else waitIfSlow("import", callback);
    }
    const waiting = this.state.get(key);
    return waiting && new Promise((resume) => waiting.push(resume));
  }
}
