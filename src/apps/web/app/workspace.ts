/** The playground's files: which model is open, where it came from, which file the editor shows, and the edits. */
import { batch, computed, signal } from "@preact/signals";
import type { Site } from "../../../output/view/index.ts";
import type { Sources, Texts } from "../checking/protocol.ts";
import { createDrafts, type Draft, type Project } from "./drafts.ts";

export const siteProject = "site";
export const untitled = "untitled.spec";
const untitledText = `model Counter

state count: 0..3 = 0

action raise when count < 3 { count += 1 }
action reset when count > 0 { count := 0 }

invariant Small: count < 3
`;

export interface OpenModel {
  readonly project: string;
  readonly path: string;
}

export type OpenFiles = ReturnType<typeof createWorkspace>;

export const fileName = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

/** Normalizes line endings, because CodeMirror counts a line break as one character. */
const withNewlines = (files: Iterable<readonly [string, string]>): [string, string][] =>
  [...files].map(([path, text]) => [path, text.replace(/\r\n?/g, "\n")]);

export function createWorkspace(first: Site) {
  const { projects, areKept, save } = createDrafts();
  const site = signal(first);
  const siteFiles = computed(
    () => new Map([[untitled, untitledText], ...withNewlines(Object.entries(site.value.files))]),
  );
  const model = signal<OpenModel>({ project: siteProject, path: untitled });
  /** The model's file or one of its dependencies. */
  const shownPath = signal(untitled);

  const project = computed((): Project => projects.value.get(model.value.project) ?? { drafts: [] });
  const originals = computed((): Texts => new Map([...siteFiles.value, ...(project.value.link?.files ?? [])]));
  const files = computed((): Texts => {
    const current = project.value.drafts.filter(([path, { base }]) => base === (originals.value.get(path) ?? ""));
    return new Map([...originals.value, ...current.map(([path, { text }]) => [path, text] as const)]);
  });
  const isEdited = (path: string): boolean => files.value.get(path) !== originals.value.get(path);

  const original = computed(() => originals.value.get(shownPath.value) ?? "");
  const text = computed(() => files.value.get(shownPath.value) ?? "");
  const draft = computed(() => new Map(project.value.drafts).get(shownPath.value));
  /** Whether the file has changed since the draft was made. */
  const isDraftOutdated = computed(() => draft.value && ![draft.value.base, text.value].includes(draft.value.text));
  /** Edits of the shown file that are not in effect but can be restored. */
  const aside = computed(() => {
    const kept = isDraftOutdated.value ? draft.value?.text : draft.value?.aside;
    return kept === text.value || kept === original.value ? undefined : kept;
  });

  function write(next: Omit<Draft, "base">): void {
    const drafts = new Map(project.value.drafts).set(shownPath.value, { ...next, base: original.value });
    if (next.text === original.value && next.aside === undefined) drafts.delete(shownPath.value);
    save(model.value.project, { ...project.value, drafts: [...drafts] });
  }

  return {
    site,
    siteFiles,
    projects,
    areKept,
    model,
    shownPath,
    files,
    text,
    aside,
    isOvertaken: isDraftOutdated,
    isEdited,
    shown: computed((): Sources => ({ path: shownPath.value, files: files.value })),
    link: computed(() => project.value.link),
    open: (opened: OpenModel): void =>
      batch(() => {
        model.value = opened;
        shownPath.value = opened.path;
      }),
    addLink({ path, files }: Sources): OpenModel {
      const id = Math.random().toString(36).slice(2);
      save(id, { link: { path, files: withNewlines(files) }, drafts: [] });
      return { project: id, path };
    },
    edit: (edited: string) => write({ text: edited, aside: aside.value }),
    revert: () => write({ text: original.value, aside: text.value }),
    restore: () => write({ text: aside.value ?? text.value }),
  };
}
