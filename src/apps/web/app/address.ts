/** The browser's address holds model, check and step; and what an address says is opened. */
import { computed, effect } from "@preact/signals";
import type { NoVerdict } from "../checking/protocol.ts";
import { linkVersion, packTexts, readLink, unpackTexts, versionProblem, writeLink } from "./link.ts";
import type { LiveCheck } from "./live-check.ts";
import { tab } from "./tab.ts";
import { type OpenFiles, type OpenModel, siteProject } from "./workspace.ts";

const firstExample = "examples/replica.spec";
/** Milliseconds. Browsers refuse as many changes as a key makes that is held down. */
const delay = 150;

export function createAddress(workspace: OpenFiles, live: LiveCheck) {
  const { model, files, site } = workspace;
  const packed = computed(() =>
    packTexts(new Map(live.paths.value.map((path) => [path, files.value.get(path) ?? ""]))),
  );
  const place = computed(() => ({ file: model.value.path, check: live.target.value, at: live.place.value }));
  const needsText = computed(() => model.value.project !== siteProject || live.paths.value.some(workspace.isEdited));
  const fragment = async (withText: boolean) =>
    writeLink({ ...place.value, v: linkVersion, text: withText ? await packed.value : "" });
  /** As it was last read or written here. */
  let known = "";

  /** What this tab had open is no stranger's. Its texts are the drafts, which may be newer than the address. */
  function ownModel(isReload: boolean): OpenModel | undefined {
    const { href, model: own } = tab.get("address") ?? {};
    if (!own || !(isReload || href === location.href)) return undefined;
    const isThere =
      own.project === siteProject ? workspace.siteFiles.value.has(own.path) : workspace.projects.value.has(own.project);
    return isThere ? own : undefined;
  }

  async function follow(notice?: NoVerdict, isReload = false): Promise<void> {
    const { hash } = location;
    const link = readLink(hash);
    const { file, check: target, at } = link;
    const own = ownModel(isReload);
    tab.set("address", { href: location.href, model: own });
    const texts = own
      ? undefined
      : (versionProblem(link) ?? (link.text === undefined ? undefined : await unpackTexts(link)));
    if (hash !== location.hash) return;
    known = hash;
    const { path, config } = site.value.opened ?? { path: firstExample };
    const openFirst = (instead = notice) =>
      live.open({ project: siteProject, path }, { target: config, notice: instead });
    const refuse = (why: string) =>
      openFirst({ title: "This link can't be opened", detail: `${why} ${path} is open instead.` });
    if (own) live.open(own, { target, at, notice });
    else if (typeof texts === "string") refuse(texts);
    else if (file === undefined) openFirst();
    else if (texts) live.open(workspace.addLink({ path: file, files: texts }), { target, at });
    else if (workspace.siteFiles.value.has(file))
      live.open({ project: siteProject, path: file }, { target, at, notice });
    else refuse("It has no text, and names no model of this site.");
  }

  function keepUp(): () => void {
    let isCurrent = true;
    // Where drafts are not kept, the address is all that a reload has.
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
    /** `notice`: why the first model is not to be checked unasked. */
    async begin(notice?: NoVerdict): Promise<void> {
      addEventListener("hashchange", () => follow());
      const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
      await follow(notice, navigation?.type === "reload");
      effect(keepUp);
    },
    /** Always with the text: the site's files may change, the link must not. */
    link: async (): Promise<string> => new URL(await fragment(true), location.href).href,
  };
}
