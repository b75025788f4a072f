/** Stores unsaved edits in localStorage on every keystroke, and merges them with those of other tabs. */
import { computed, signal } from "@preact/signals";
import type { Given } from "./link.ts";

export interface Draft {
  /**
   * The file text that the draft is based on. If the file has changed since, the file wins and the draft can be
   * restored.
   */
  readonly base: string;
  readonly text: string;
  /** Texts that were reverted, or superseded by the file or another tab, in the order in which Restore offers them. */
  readonly setAside: readonly string[];
}

/**
 * The site's files, or the files of one link. They are separate, so that untrusted text from a link never ends up in
 * the user's own model.
 */
export interface Project {
  readonly link?: Given & { readonly path: string; readonly files: readonly (readonly [string, string])[] };
  readonly drafts: readonly (readonly [string, Draft])[];
}

/** Version 1 has no field `v`, and at most one text `aside` in place of `setAside`. */
const version = 2;

/** Throws if the text is corrupt, or has a newer version. */
function parseProject(json: string): Project {
  const { v = 1, link, drafts } = JSON.parse(json);
  if (v > version) throw new RangeError(`unknown version ${v}`);
  const upgraded = ({ aside, ...draft }: Draft & { aside?: string }): Draft => ({
    ...draft,
    setAside: draft.setAside ?? (aside === undefined ? [] : [aside]),
  });
  return { link, drafts: drafts.map(([path, draft]: [string, Draft]) => [path, upgraded(draft)]) };
}

/** All texts of a draft that the user has written. */
export const editsOf = (draft: Draft | undefined): readonly string[] =>
  draft ? [...(draft.text === draft.base ? [] : [draft.text]), ...draft.setAside] : [];

const isSame = (one?: Draft, other?: Draft): boolean => JSON.stringify(one) === JSON.stringify(other);

/** A three-way merge. Where both tabs have changed a file, this tab's text stays, and the other one is set aside. */
function merged(common: Project | undefined, ours: Project | undefined, theirs: Project): Project {
  const [before, here, there] = [new Map(common?.drafts), new Map(ours?.drafts), new Map(theirs.drafts)];
  const draftOf = (path: string): Draft | undefined => {
    const [old, own, other] = [before.get(path), here.get(path), there.get(path)];
    if (isSame(other, old)) return own;
    if (isSame(own, old) || !own) return other;
    return { ...own, setAside: [...new Set([...editsOf(other), ...own.setAside])] };
  };
  const drafts = [...new Set([...here.keys(), ...there.keys()])].flatMap((path) => {
    const draft = draftOf(path);
    return draft ? [[path, draft] as const] : [];
  });
  return { link: ours?.link ?? theirs.link, drafts };
}

function attempt(read: () => void): void {
  try {
    read();
  } catch {
    // What cannot be read is left as it is. The user learns of it when an edit cannot be saved.
  }
}

export function createDrafts() {
  // One origin may serve several sites.
  const prefix = `lockstep ${new URL(".", location.href).pathname} `;
  const projects = signal<ReadonlyMap<string, Project>>(new Map());
  /** Each project as this tab last read or wrote it. */
  const stored = new Map<string, Project>();
  /** The projects that localStorage has refused, because it is full or blocked, or that were removed from it. */
  const unstored = signal<ReadonlySet<string>>(new Set());
  const areKept = computed(() => [...unstored.value].every((id) => projects.value.get(id)?.drafts.length === 0));
  const remember = (id: string, project: Project) => (projects.value = new Map(projects.peek()).set(id, project));

  /** Takes over what other tabs have stored. */
  function read(id: string): void {
    const json = localStorage.getItem(prefix + id);
    if (json === null) return;
    const theirs = parseProject(json);
    remember(id, merged(stored.get(id), projects.peek().get(id), theirs));
    stored.set(id, theirs);
  }

  function save(id: string, project: Project): void {
    remember(id, project);
    try {
      // A tab that was frozen, or in the browser's history, has missed the events.
      read(id);
      const next = projects.peek().get(id)!;
      // A link is stored once it has edits.
      if (next.drafts.length > 0 || !next.link)
        localStorage.setItem(prefix + id, JSON.stringify({ v: version, ...next }));
      else localStorage.removeItem(prefix + id);
      stored.set(id, next);
      unstored.value = new Set([...unstored.peek()].filter((other) => other !== id));
    } catch {
      unstored.value = new Set(unstored.peek()).add(id);
    }
  }

  const load = (key: string) => key.startsWith(prefix) && attempt(() => read(key.slice(prefix.length)));
  attempt(() => Object.keys(localStorage).forEach(load));
  addEventListener("storage", ({ key }) => {
    if (key !== null) return load(key);
    // The storage was cleared, so this tab may have the only copy.
    stored.clear();
    unstored.value = new Set(projects.peek().keys());
  });
  addEventListener("beforeunload", (event) => areKept.value || event.preventDefault());
  return { projects, areKept, save };
}
