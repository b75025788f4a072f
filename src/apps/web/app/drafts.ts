/** Stores unsaved edits in localStorage on every keystroke, and keeps them in sync across tabs. */
import { signal } from "@preact/signals";

export interface Draft {
  /**
   * The file text that the draft is based on. If the file has changed since, the file wins and the draft can be
   * restored.
   */
  readonly base: string;
  readonly text: string;
  /** Edits that were reverted, or superseded by a change of the file. */
  readonly aside?: string;
}

/**
 * The site's files, or the files of one link. They are separate, so that untrusted text from a link never ends up in
 * the user's own model.
 */
export interface Project {
  readonly link?: { readonly path: string; readonly files: readonly (readonly [string, string])[] };
  readonly drafts: readonly (readonly [string, Draft])[];
}

export function createDrafts() {
  // One origin may serve several sites.
  const prefix = `lockstep ${new URL(".", location.href).pathname} `;
  const projects = signal<ReadonlyMap<string, Project>>(new Map());
  /** False if localStorage is full or blocked. */
  const arePersisted = signal(true);
  const remember = (id: string, project: Project) => (projects.value = new Map(projects.peek()).set(id, project));

  function withStorage(use: (storage: Storage) => void): void {
    try {
      use(localStorage);
    } catch {
      arePersisted.value = false;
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
    if (!arePersisted.value && [...projects.value.values()].some(({ drafts }) => drafts.length > 0))
      event.preventDefault();
  });
  return { projects, areKept: arePersisted, save };
}
