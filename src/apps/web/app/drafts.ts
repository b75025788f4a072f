/** What was typed, kept in the browser from key to key, and the same in all its tabs. */
import { signal } from "@preact/signals";

export interface Draft {
  /** The text that was edited. When the file no longer has it, the file wins, and the draft can be restored. */
  readonly base: string;
  readonly text: string;
  /** Edits that were reverted, or overtaken by the file. */
  readonly aside?: string;
}

/** The site's files, or those of one link. They are kept apart: a stranger's text never gets into a model of one's own. */
export interface Project {
  readonly link?: { readonly path: string; readonly files: readonly (readonly [string, string])[] };
  readonly drafts: readonly (readonly [string, Draft])[];
}

export function createDrafts() {
  // A host may have several sites.
  const prefix = `lockstep ${new URL(".", location.href).pathname} `;
  const projects = signal<ReadonlyMap<string, Project>>(new Map());
  /** False where the browser's storage is full or forbidden. */
  const areKept = signal(true);
  const remember = (id: string, project: Project) => (projects.value = new Map(projects.peek()).set(id, project));

  function withStorage(use: (storage: Storage) => void): void {
    try {
      use(localStorage);
    } catch {
      areKept.value = false;
    }
  }

  const load = (key: string | null) =>
    withStorage((storage) => {
      const project = key?.startsWith(prefix) && JSON.parse(storage.getItem(key) ?? "{}");
      if (key && Array.isArray(project?.drafts)) remember(key.slice(prefix.length), project);
    });

  function save(id: string, project: Project): void {
    remember(id, project);
    withStorage((storage) => {
      if (project.link && project.drafts.length === 0) storage.removeItem(prefix + id);
      else storage.setItem(prefix + id, JSON.stringify(project));
    });
  }

  withStorage((storage) => Object.keys(storage).forEach(load));
  addEventListener("storage", ({ key }) => load(key));
  addEventListener("beforeunload", (event) => {
    if (!areKept.value && [...projects.value.values()].some(({ drafts }) => drafts.length > 0)) event.preventDefault();
  });
  return { projects, areKept, save };
}
