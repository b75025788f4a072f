/**
 * Decides which blocks get a button for the playground, and adds their models to the playground's own files. Such a
 * model is checked at once, whereas one whose text is in the link waits for a confirmation.
 */
import { writeLink } from "../../src/apps/web/app/link.ts";
import { surveyFile } from "../../src/apps/web/checking/targets.ts";
import { isJob, parseSettings, selectJobs, unsupportedFeaturesOfJobs } from "../../src/checker/driver/index.ts";
import { textLibrary } from "../../src/output/view/index.ts";
import { readPage } from "../../test/e2e/docs/page.ts";

/** Returns the texts of a model and of all that it uses, or undefined if the file has no model or does not compile. */
function load(path, target, read) {
  const library = textLibrary(read);
  const { chosen } = surveyFile({ path, target }, library);
  if (!chosen) return undefined;
  const settings = parseSettings([], []).value;
  const choice = { model: chosen.model, config: chosen.name, all: false, only: [], settings, families: true };
  const { value, diagnostics } = selectJobs(path, library, choice);
  const errors = [library.diagnostics, diagnostics, unsupportedFeaturesOfJobs(value?.checks.filter(isJob) ?? [])];
  return value && errors.flat().length === 0 ? library.texts : undefined;
}

/** `bundled` has the texts of the playground's files, by their paths. */
export function createModels(bundled) {
  const files = { ...bundled };

  /** Adds a model of a page. Each version of a file needs its own folder, beside the files that it uses. */
  function add(page, name, config, shown) {
    for (let version = 1; ; version++) {
      const folder = `pages/${page.replace(/^docs\/|\.md$/g, "")}${version > 1 ? `-${version}` : ""}/`;
      if (folder + name in files && files[folder + name] !== shown.get(name)) continue;
      const read = (path) => (path.startsWith(folder) ? shown.get(path.slice(folder.length)) : bundled[path]);
      const texts = load(folder + name, config, read);
      if (!texts) return undefined;
      if ([...texts].some(([path, text]) => path in files && files[path] !== text)) continue;
      Object.assign(files, Object.fromEntries(texts));
      return folder + name;
    }
  }

  /** Returns the buttons of a page, by the line of their block's opening fence. */
  function buttonsOf(path, { kind, text }) {
    const buttons = new Map();
    const offer = (line, file, check, label) => buttons.set(line, { fragment: writeLink({ file, check }), label });
    const lines = text.split("\n");
    if (kind === "source" && path in bundled && load(path, undefined, (name) => bundled[name]))
      offer(lines.findIndex((line) => line.startsWith("```")) + 1, path, undefined, "Open in the playground");
    if (kind !== "markdown") return buttons;

    /** The latest version of each file that the page has shown. */
    const shown = new Map();
    for (const block of readPage(text).blocks) {
      if (!["spec", "file"].includes(block.kind) || block.frame !== undefined) continue;
      const name = block.file ?? `${/^model (\w+)/m.exec(block.text)?.[1] ?? "model"}.spec`;
      if (block.file !== undefined) shown.set(name, block.text);
      if (block.kind !== "spec" || block.expect?.startsWith("rejected:")) continue;
      const file = add(path, name, block.config, new Map(shown).set(name, block.text));
      const isPart = / (?:append|line=)/.test(lines[block.line - 2]);
      if (file) offer(block.line - 1, file, block.config, `Open ${isPart ? `all of ${name} ` : ""}in the playground`);
    }
    return buttons;
  }

  return { files, buttonsOf };
}
