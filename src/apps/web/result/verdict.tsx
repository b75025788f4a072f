/** The verdict header: the result and its bounds, and the selectors for results and runs. */
import type { ComponentChildren } from "preact";
import { type ResultData, type Tone, toneMarks } from "../../../output/view/run/index.ts";
import { LocationLink, VerdictSymbol } from "./components.tsx";
import type { Reader } from "./reader.ts";
import { isWarning, Notes } from "./summary.tsx";

interface Props {
  readonly reader: Reader;
  readonly result: ResultData;
}

export function Headline({ reader, result, status }: Props & { readonly status?: ComponentChildren }) {
  const view = reader.view.value;
  const run =
    view === "steps" || (view === "states" && reader.run.value?.kind === "finding") ? reader.run.value : undefined;
  // A passing scenario is the whole result, unless a warning leaves that open.
  const isOverruled =
    run?.kind === "scenario" && run.tone === "good" && result.asked.length === 0 && result.tone !== "good";
  const warning = result.warnings.filter(isWarning).length;
  const [fixed, ...failures] = result.fixed ?? [];
  const headed = (isOverruled ? undefined : run) ?? fixed;
  const title = headed?.title ?? result.verdict;
  // For a failure, notes that only qualify a success are shown in the summary instead.
  const notes = result.notes.filter(({ tone }) => tone || result.tone !== "bad");
  // For a log or code, a line number without a file name would seem to refer to that log or code.
  const isOfModel = result.asked.length > 0;
  const others = result.warnings.length - warning + result.notes.length - notes.length;
  const counts = { warning, note: view === "summary" ? 0 : others };
  return (
    <>
      <div class="headline" aria-live="polite">
        <h1>
          <VerdictSymbol tone={(headed ?? result).tone} />
          {title}
        </h1>
        {headed === fixed &&
          failures.map(({ tone, title }) => (
            <h2>
              <VerdictSymbol tone={tone} />
              {title}
            </h2>
          ))}
        {run?.extent && <span class="soft">{run.extent}</span>}
        <LocationLink place={run?.place}>
          {isOfModel && run?.place && run.place.path === result.path ? `line ${run.place.first}` : undefined}
        </LocationLink>
      </div>
      <div class="within soft">
        {/* It keeps its space while the status covers it. */}
        <p style={{ visibility: status ? "hidden" : undefined }}>
          <span class="figures">
            {[...[run?.title, result.verdict].filter((text) => text && text !== title), ...result.figures].join(" · ")}
          </span>
          {Object.entries(counts).map(
            ([name, count]) =>
              count > 0 && [
                " · ",
                <button
                  type="button"
                  class="link"
                  onClick={() => (reader.view.value = "summary")}
                >{`${count} ${name}${count > 1 ? "s" : ""}`}</button>,
              ],
          )}
        </p>
        {status && <div class="instead">{status}</div>}
      </div>
      {view !== "summary" && <Notes notes={notes.filter(({ text }) => text !== run?.title)} />}
    </>
  );
}

interface Choice<Item> {
  readonly label: string;
  readonly items: readonly Item[];
  readonly chosen?: Item;
  nameOf(item: Item): string;
  onChoose(index: number): void;
}

/** A selector that shows only the number when closed, since the verdict next to it has the name. */
const Choose = <Item extends { readonly tone: Tone }>({ label, items, chosen, nameOf, onChoose }: Choice<Item>) =>
  items.length > 1 && (
    <div class="choice">
      <span aria-hidden="true">{`${label} ${items.indexOf(chosen!) + 1} of ${items.length}`}</span>
      <select aria-label={label} onChange={(event) => onChoose(event.currentTarget.selectedIndex)}>
        {items.map((item, index) => (
          <option
            selected={item === chosen}
          >{`${label} ${index + 1} of ${items.length}: ${toneMarks[item.tone]} ${nameOf(item)}`}</option>
        ))}
      </select>
    </div>
  );

export const Selectors = ({ reader: { results, run, view, open }, result }: Props) => (
  <>
    <Choose label="Check" items={results.value} chosen={result} nameOf={({ name }) => name} onChoose={open} />
    {view.value === "steps" && (
      <Choose
        label="Run"
        items={result.runs}
        chosen={run.value}
        nameOf={({ title }) => title}
        onChoose={(index) => open(results.value.indexOf(result), index)}
      />
    )}
  </>
);
