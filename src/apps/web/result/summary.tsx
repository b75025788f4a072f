/**
 * The summary view. It lists the checked properties and then the bounds of the check, so that a pass never appears to
 * prove more than it does.
 */
import type { ComponentChildren } from "preact";
import type { DiagnosticData, ResultData } from "../../../output/view/run/index.ts";
import { LocationLink, VerdictSymbol } from "./components.tsx";
import type { Reader } from "./reader.ts";

const Section = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }) => (
  <section>
    <h2>{title}</h2>
    {children}
  </section>
);

export const isWarning = ({ severity = "warning" }: DiagnosticData): boolean => severity === "warning";

const Warning = ({ rule, severity = "warning", message, hint, accept, place }: DiagnosticData) => (
  <div class="entry">
    <div>
      <p class={severity === "warning" ? "by-fault" : undefined}>{message}</p>
      <p class="soft">
        {[rule && `${severity}[${rule}]`, hint, accept && `to accept it: ${accept}`].filter(Boolean).join(" · ")}
      </p>
    </div>
    <LocationLink place={place} />
  </div>
);

export const Notes = ({ notes }: Pick<ResultData, "notes">) =>
  notes.map(({ text, tone }) => (
    <p class={`note ${tone === "bad" ? "bad" : tone === "open" ? "by-fault" : "soft"}`}>{text}</p>
  ));

const Actions = ({ actions }: Required<Pick<ResultData, "actions">>) => (
  <table>
    <thead>
      <tr>
        {["action", "steps", "new states", "cut"].map((name) => (
          <th scope="col">{name}</th>
        ))}
      </tr>
    </thead>
    <tbody>
      {actions.map(({ name, place, steps, newStates, cut }) => (
        <tr class={steps === 0 ? "by-fault" : undefined}>
          <td>
            <LocationLink place={place}>{name}</LocationLink>
          </td>
          {[steps, newStates, cut || ""].map((count) => (
            <td>{count.toLocaleString("en")}</td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

interface Props {
  readonly reader: Reader;
  readonly result: ResultData;
  readonly levels?: ComponentChildren;
}

export function Summary({ reader, result, levels }: Props) {
  const { asked, bounds, warnings, actions, coverage, runs } = result;
  function open(run: number) {
    reader.open(reader.results.value.indexOf(result), run);
    // The button that had the focus no longer exists.
    requestAnimationFrame(() =>
      document.querySelector<HTMLElement>(".steps [data-area]")?.focus({ preventScroll: true }),
    );
  }
  return (
    <section class="covered" aria-label="Summary" tabIndex={0} data-area>
      {asked.length > 0 && (
        <Section title="Properties">
          {asked.map(({ name, formula, tone, answer, place }) => (
            <div class="entry">
              <p>
                <VerdictSymbol tone={tone} />
                <LocationLink place={place}>{name}</LocationLink>
              </p>
              <p>{answer}</p>
              {formula && (
                <p class="soft formula" title={formula}>
                  {formula}
                </p>
              )}
            </div>
          ))}
        </Section>
      )}
      <div>
        <Section title="Checked within these bounds">
          {reader.results.value.map(({ tone, verdict, figures, notes }) => (
            <div class="entry">
              <div>
                <p>
                  <VerdictSymbol tone={tone} />
                  {verdict}
                </p>
                <p class="soft">{figures.join(" · ")}</p>
                <Notes notes={notes} />
              </div>
            </div>
          ))}
          <p class="note soft">Nothing was checked beyond these bounds.</p>
        </Section>
        {bounds && (
          <Section title="Bounds that can cut a step">
            {bounds.map(({ text, place }) => (
              <div class="entry">
                <p class="mono">{text}</p>
                <LocationLink place={place} />
              </div>
            ))}
          </Section>
        )}
        {warnings.length > 0 && (
          <Section title={warnings.some(isWarning) ? "Warnings" : "Advice and notes"}>{warnings.map(Warning)}</Section>
        )}
        {runs.length > 0 && (
          <Section title="Traces">
            {runs.map(({ tone, title, extent }, index) => (
              <div class="entry">
                <button type="button" class="link" onClick={() => open(index)}>
                  <VerdictSymbol tone={tone} />
                  {title}
                </button>
                <p>{extent}</p>
              </div>
            ))}
          </Section>
        )}
        {levels && <Section title="States by distance from the start">{levels}</Section>}
      </div>
      {(actions || coverage) && (
        <Section title="Actions and coverage">
          {actions && <Actions actions={actions} />}
          {coverage && <p class="note soft">Covered: {coverage.summary}</p>}
          {coverage?.gaps.map(Warning)}
        </Section>
      )}
    </section>
  );
}
