/** The top bar: the model and check selectors, and the buttons for sharing. */
import { CopyButton, ThemeButton } from "../controls/buttons.tsx";
import { PictureButton } from "../controls/picture.tsx";
import { pictureOf } from "../result/run-picture.tsx";
import { pictureOfSpace } from "../space/space-picture.tsx";
import type { PageSession } from "./session.ts";
import { fileName, type OpenFiles, type OpenModel, siteProject, untitled } from "./workspace.ts";

interface Entry {
  readonly group: string;
  readonly key: string;
  readonly label: string;
}

interface Menu {
  readonly label: string;
  readonly entries: readonly Entry[];
  readonly chosen?: string;
  onChoose(key: string): void;
}

const Select = ({ label, entries, chosen, onChoose }: Menu) => (
  <select aria-label={label} disabled={entries.length === 0} onChange={(event) => onChoose(event.currentTarget.value)}>
    {[...new Set(entries.map(({ group }) => group))].map((name) => (
      <optgroup key={name} label={name}>
        {entries
          .filter(({ group }) => group === name)
          .map(({ key, label }) => (
            <option key={key} value={key} selected={key === chosen}>
              {label}
            </option>
          ))}
      </optgroup>
    ))}
  </select>
);

const keyOf = ({ project, path }: OpenModel): string => (project === siteProject ? path : `link ${project}`);

function modelsOf({ site, siteFiles, projects }: OpenFiles): readonly (Entry & OpenModel)[] {
  const entry = (group: string, project: string, path: string) => {
    const drafts = projects.value.get(project)?.drafts ?? [];
    const isEdited = drafts.some(
      ([edited, { base, text }]) =>
        text !== base && (project !== siteProject || (edited === path && base === siteFiles.value.get(path))),
    );
    return {
      group,
      project,
      path,
      key: keyOf({ project, path }),
      label: fileName(path) + (isEdited ? ", edited" : ""),
    };
  };
  const own = new Set([site.value.opened?.path ?? untitled, untitled]);
  const others = [...siteFiles.value.keys()]
    .filter((path) => !own.has(path))
    .map((path) => entry(/^examples(?=\/)|^.*(?=\/)/.exec(path)?.[0] ?? "yours", siteProject, path));
  const orphans =
    projects.value.get(siteProject)?.drafts.filter(([path]) => !siteFiles.value.has(path) && !own.has(path)) ?? [];
  return [
    ...[...own].map((path) => entry("yours", siteProject, path)),
    ...[...projects.value].flatMap(([id, { link }]) => (link ? entry("from links", id, link.path) : [])),
    ...orphans.map(([path]) => entry("edits of missing files", siteProject, path)),
    ...others.sort((a, b) => Number(a.group > b.group) - Number(a.group < b.group)),
  ];
}

function Models({ workspace, live }: PageSession) {
  const models = modelsOf(workspace);
  const open = (chosen: string) => {
    const { project, path } = models.find(({ key }) => key === chosen)!;
    live.open({ project, path });
  };
  return <Select label="Model" entries={models} chosen={keyOf(workspace.model.value)} onChoose={open} />;
}

function Targets({ live }: PageSession) {
  const { targets = [], chosen } = live.survey.value ?? {};
  const hasSeveral = targets.some(({ model }) => model !== chosen?.model);
  const entries = targets.map(({ key, model, kind, name }) => ({
    group: model,
    key,
    label: `${kind} ${name}${hasSeveral ? ` of ${model}` : ""}`,
  }));
  const key = (targets.find(({ key }) => key === live.target.value) ?? chosen)?.key;
  return <Select label="Check or scenario" entries={entries} chosen={key} onChoose={live.choose} />;
}

/** One button for both Check and Stop, so that it keeps the focus. */
const CheckButton = ({ live }: PageSession) => (
  <button
    type="button"
    id="check"
    class="outlined"
    title="Ctrl+Enter"
    onClick={() => (live.isSlow.value ? live.stop() : live.run())}
  >
    {live.isSlow.value ? "Stop" : "Check"}
  </button>
);

const Picture = ({ live: { reader, explorer } }: PageSession) => (
  <PictureButton draw={reader.view.value === "states" ? pictureOfSpace(explorer) : pictureOf(reader)} />
);

function ManualLink({ workspace }: PageSession) {
  const { manual } = workspace.site.value;
  return manual ? <a href={manual.address}>Docs</a> : null;
}

export const TopBar = ({ session, link }: { readonly session: PageSession; link(): Promise<string> }) => (
  <header class="bar playground" data-area>
    <strong class="wide-only">Lockstep</strong>
    <ManualLink {...session} />
    <Models {...session} />
    <Targets {...session} />
    <CheckButton {...session} />
    <span class="space" />
    <Picture {...session} />
    <CopyButton
      class="wide-only"
      label="Copy link"
      done={session.workspace.site.value.isLive ? "Copied; opens only where `view` runs" : undefined}
      text={link}
    />
    <ThemeButton />
  </header>
);
