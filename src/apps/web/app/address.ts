/** Keeps the URL in sync with the open model, check and step, and opens whatever a URL describes. */
import { computed, effect } from "@preact/signals";
import { type NoVerdict, savedTraceKey } from "../checking/protocol.ts";
import {
  exceededLimit,
  type LinkContent,
  linkVersion,
  packContent,
  readLink,
  unpackContent,
  validateVersion,
  writeLink,
} from "./link.ts";
import type { LiveCheck } from "./live-check.ts";
import { tab } from "./tab.ts";
import { type OpenFiles, type OpenModel, siteProject } from "./workspace.ts";

const firstExample = "examples/replica.spec";
/** Debounce delay in milliseconds. Browsers throttle history updates when a key is held down. */
const delay = 150;

export function createAddress(workspace: OpenFiles, live: LiveCheck) {
  const { model, files, site } = workspace;
  const content = computed((): LinkContent => {
    const { overrides, trace } = workspace.given.value;
    return {
      files: new Map(live.inputs.value.map((path) => [path, files.value.get(path) ?? ""])),
      overrides,
      trace: live.target.value === savedTraceKey ? trace : undefined,
      watched: live.watched.value,
    };
  });
  const packed = computed(() => packContent(content.value));
  const place = computed(() => ({ file: model.value.path, ...live.place.value }));
  const needsText = computed(() => {
    const { overrides, trace } = content.value;
    return (
      model.value.project !== siteProject || live.paths.value.some(workspace.isEdited) || Boolean(overrides ?? trace)
    );
  });
  const fragment = async (withText: boolean) =>
    writeLink({ ...place.value, v: linkVersion, text: withText ? await packed.value : "" });
  /** The URL fragment as last read or written here. */
  let known = "";

  /**
   * Returns the model that this tab already had open. It is trusted, unlike a link, and its drafts may be newer than
   * the URL.
   */
  function ownModel(isReload: boolean): OpenModel | undefined {
    const { href, model: own } = tab.get("address") ?? {};
    if (!own || !(isReload || href === location.href)) return undefined;
    const exists =
      own.project === siteProject ? workspace.siteFiles.value.has(own.path) : workspace.projects.value.has(own.project);
    return exists ? own : undefined;
  }

  async function openFromUrl(notice?: NoVerdict, isReload = false): Promise<void> {
    const { hash } = location;
    const link = readLink(hash);
    const { file, check: target, at, saw } = link;
    const own = ownModel(isReload);
    tab.set("address", { href: location.href, model: own });
    const received = own
      ? undefined
      : (validateVersion(link) ?? (link.text === undefined ? undefined : await unpackContent(link)));
    if (hash !== location.hash) return;
    known = hash;
    const { path, config, trace } = site.value.opened ?? { path: firstExample };
    const openFirst = (instead = notice) =>
      live.open({ project: siteProject, path }, { target: trace ? savedTraceKey : config, notice: instead });
    const refuse = (why: string) =>
      openFirst({ title: "This link cannot be opened", detail: `${why} Opened ${path} instead.` });
    if (own) live.open(own, { target, at, notice });
    else if (typeof received === "string") refuse(received);
    else if (file === undefined) openFirst();
    else if (received)
      live.open(workspace.addLink(file, received), { target, at, watched: received.watched, sender: { saw } });
    else if (workspace.siteFiles.value.has(file))
      live.open({ project: siteProject, path: file }, { target, at, notice, sender: { saw } });
    else refuse("It contains no model text and does not name a model of this site.");
  }

  function syncUrl(): () => void {
    let isCurrent = true;
    // If drafts cannot be stored, a reload must restore the text from the URL.
    const own = workspace.areKept.value || !needsText.value ? model.value : undefined;
    const next = fragment(needsText.value);
    const timer = setTimeout(async () => {
      const hash = await next;
      if (!isCurrent || location.hash !== known) return;
      history.replaceState(null, "", hash);
      tab.set("address", { href: location.href, model: own });
      known = location.hash;
    }, delay);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }

  return {
    /** If `notice` is given, it is shown instead of checking the first model automatically. */
    async begin(notice?: NoVerdict): Promise<void> {
      addEventListener("hashchange", () => openFromUrl());
      const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
      await openFromUrl(notice, navigation?.type === "reload");
      effect(syncUrl);
    },
    /** Returns a permalink. It always includes the text, so it stays valid when the site's files change. */
    async link(): Promise<string> {
      await live.surveyed();
      if (!content.value.files.has(model.value.path)) throw new RangeError("The file no longer exists");
      const limit = exceededLimit(content.value);
      if (limit) throw new RangeError(`A link is limited to ${limit}`);
      return new URL(await fragment(true), location.href).href;
    },
  };
}
