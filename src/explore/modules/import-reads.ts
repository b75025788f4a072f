/** The first `import()` of a module reads its file asynchronously, so other HTTP requests can run meanwhile. */
import { currentActivity } from "../runtime/index.ts";
import type { ModuleCopy } from "./module-copy.ts";
import type { ModuleRecord } from "./module-record.ts";

export class ImportReads {
  /** By file: the imports that wait for it, which continue together and in order. Undefined once it has been read. */
  readonly state = new Map<string, (() => void)[] | undefined>();

  /** Returns undefined if the import need not wait. Failures that were saved with plain HTTP calls have no such step. */
  start(from: ModuleRecord, target: ModuleRecord, { status }: ModuleCopy): Promise<void> | undefined {
    const node = currentActivity()?.node;
    if (!node || from.package !== undefined || from.typeScript?.requiresImports) return undefined;
    const { file } = target;
    if (!this.state.has(file)) {
      // The status of a package depends on whether the nodes share it, which must not change their steps.
      const isNew = target.package !== undefined || (status === "new" && target.kind !== "external");
      if (!isNew || node.network.connections.size === 0 || node.network.hosts.usesPlainCalls) return undefined;
      const callback = () => {
        for (const resume of this.state.get(file)!) resume();
        this.state.set(file, undefined);
      };
      this.state.set(file, []);
      node.timers.create({ callback, delay: 0, repeats: false, task: "import" });
    }
    const waiting = this.state.get(file);
    return waiting && new Promise((resume) => waiting.push(resume));
  }
}
