/** The playground's files: which model is open, where it came from, which file the editor shows, and the edits. */
import { batch, computed, signal } from "@preact/signals";
import type { Site } from "../../../output/view/index.ts";
import type { Sources, Texts } from "../checking/protocol.ts";
import { createDrafts, editsOf, type Project } from "./drafts.ts";
import type { Given, LinkContent } from "./link.ts";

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
  const drafts = computed(() => new Map(project.value.drafts));
  /** Whether the file has changed since its draft was made. */
  const isOvertaken = (path: string): boolean => {
    const draft = drafts.value.get(path);
    return draft !== undefined && ![draft.base, files.value.get(path)].includes(draft.text);
  };
  /** The edits of the shown file that are not in effect. */
  const setAside = computed(() => {
    const draft = drafts.value.get(shownPath.value);
    return draft?.base === original.value ? draft.setAside : editsOf(draft);
  });
  const restorable = computed(() => setAside.value.filter((one) => one !== text.value && one !== original.value));

  function write(text: string, aside: readonly string[]): void {
    const setAside = [...new Set(aside)].filter((one) => one !== original.value);
    const next = new Map(drafts.value).set(shownPath.value, { base: original.value, text, setAside });
    if (text === original.value && setAside.length === 0) next.delete(shownPath.value);
    save(model.value.project, { ...project.value, drafts: [...next] });
  }

  /** The settings and the trace that came with the open model, from the command line or from its link. */
  const given = computed((): Given => {
    const origin = project.value.link ?? site.value.opened;
    return origin?.path === model.value.path ? { overrides: origin.overrides, trace: origin.trace } : {};
  });

  return {
    site,
    siteFiles,
    projects,
    areKept,
    model,
    shownPath,
    files,
    text,
    restorable,
    given,
    isOvertaken,
    isEdited,
    shown: computed((): Sources => ({ path: shownPath.value, files: files.value })),
    link: computed(() => project.value.link),
    open: (opened: OpenModel): void =>
      batch(() => {
        model.value = opened;
        shownPath.value = opened.path;
      }),
    addLink(path: string, { files, overrides, trace }: LinkContent): OpenModel {
      const id = Math.random().toString(36).slice(2);
      save(id, { link: { path, files: withNewlines(files), overrides, trace }, drafts: [] });
      return { project: id, path };
    },
    edit: (edited: string, keepsOld: boolean) => write(edited, [...(keepsOld ? [text.value] : []), ...setAside.value]),
    revert: () => write(original.value, [text.value, ...setAside.value]),
    /** The current text joins the end of the queue, so that each text comes back in turn. */
    restore(): void {
      const [first = text.value, ...rest] = restorable.value;
      write(first, [...rest, text.value]);
    },
    discardSetAside: () => write(text.value, []),
  };
}
