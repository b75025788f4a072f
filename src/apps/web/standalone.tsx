/**
 * The standalone report that `--html` writes: results next to the model's source, with no checker and no network
 * access.
 */

import { effect, signal } from "@preact/signals";
import { render } from "preact";
import type { LineRange, PageData } from "../../output/view/run/index.ts";
import { moveBetweenAreas } from "./controls/areas.ts";
import { CopyButton, type Pane, PaneSwitch, ThemeButton } from "./controls/buttons.tsx";
import { PictureButton } from "./controls/picture.tsx";
import { Splitter } from "./controls/splitter.tsx";
import { Listing } from "./listing/listing.tsx";
import { lineMarks } from "./result/line-marks.ts";
import { createReader } from "./result/reader.ts";
import { Result } from "./result/result.tsx";
import { pictureOf } from "./result/run-picture.tsx";

const { results, files, colours }: PageData = JSON.parse(document.getElementById("data")!.textContent);
const paths = Object.keys(files);
/** The name of the source pane. The files of `explore` are code. */
const source = paths.some((path) => /\.[cm]?[jt]sx?$/.test(path)) ? "Code" : "Model";
const hasStatements = results.some(({ runs }) => runs.some(({ layout }) => layout === "statements"));
const reader = createReader();
const shown = signal<Pane>("result");
/** The lines in view. They also determine the file shown, since a model may span several files. */
const visibleLines = signal<LineRange>();

const isHere = (lines?: LineRange): boolean => paths.includes(lines?.path ?? "");
const topOf = (path = ""): LineRange => ({ path, first: 1, last: 1 });

function showLines(lines: LineRange): void {
  if (!isHere(lines)) return;
  visibleLines.value = { ...lines };
  shown.value = "model";
}

function FileName() {
  const path = visibleLines.value?.path;
  if (paths.length < 2) return path ?? reader.result.value?.name;
  return (
    <select aria-label="File" value={path} onChange={(event) => showLines(topOf(event.currentTarget.value))}>
      {paths.map((name) => (
        <option key={name} value={name}>
          {name}
        </option>
      ))}
    </select>
  );
}

function Model() {
  const path = visibleLines.value?.path;
  return (
    path && (
      <Listing
        label={source}
        text={files[path]!}
        colours={colours?.[path]}
        marks={lineMarks(reader, path)}
        place={visibleLines.value}
      />
    )
  );
}

const Page = () => (
  <>
    <header class="bar" data-area>
      <strong>Lockstep</strong>
      <span class="space">
        <FileName />
      </span>
      <PictureButton draw={pictureOf(reader)} />
      <CopyButton class="wide-only" label="Copy link" text={() => location.href} />
      <ThemeButton />
    </header>
    <main data-shown={shown.value}>
      {shown.value === "model" && <h1 class="hidden phone-only">{source}</h1>}
      <Model />
      {visibleLines.value && <Splitter startsNarrow={hasStatements} />}
      <Result reader={reader} onLocation={paths.length > 0 ? showLines : undefined} />
    </main>
    {paths.length > 0 && <PaneSwitch shown={shown} source={source} />}
  </>
);

const followAddress = () => reader.goTo(location.hash.slice(1));
reader.show(results);
followAddress();
effect(() => {
  const run = reader.view.value === "steps" ? reader.run.value : undefined;
  const ofRun = run ? [...(run.steps[reader.step.value]?.places ?? []), visibleLines.peek(), run.place] : [];
  visibleLines.value = [...ofRun, topOf(reader.result.value?.path), topOf(paths[0])].find(isHere);
  document.title = [run?.title, reader.result.value?.name, "Lockstep"].filter(Boolean).join(" · ");
});
effect(() => {
  const address = `#${reader.address.value}`;
  // Debounced, because browsers throttle history updates when a key is held down.
  const timer = setTimeout(() => history.replaceState(null, "", address), 100);
  return () => clearTimeout(timer);
});
addEventListener("hashchange", followAddress);
document.addEventListener("keydown", moveBetweenAreas);
render(<Page />, document.body);
