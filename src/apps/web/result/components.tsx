/** Small components shared by the panels. */
import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import {
  type BlockedData,
  type LineRange,
  type RemarkData,
  type Tone,
  toneMarks,
} from "../../../output/view/run/index.ts";

export const VerdictSymbol = ({ tone }: { readonly tone: Tone }) => (
  <span class={tone === "open" ? "by-fault" : tone}>{toneMarks[tone]} </span>
);

/** A value, highlighted if it has changed. */
export const Marked = ({ now, old = now }: { readonly now: string; readonly old?: string }) =>
  old === now ? now : <mark>{now}</mark>;

/** The callback that shows lines of a model's source. */
export const ShowLocation = createContext<((place: LineRange) => void) | undefined>(undefined);

export const locationText = ({ path, first }: LineRange): string => `${path.replace(/.*[/\\]/, "")}:${first}`;

export function LocationLink({
  place,
  children,
}: {
  readonly place?: LineRange;
  readonly children?: ComponentChildren;
}) {
  const show = useContext(ShowLocation);
  const text = children ?? (place && locationText(place));
  if (!place || !show) return text ? <span>{text}</span> : null;
  return (
    <button type="button" class="link" title={`${place.path}:${place.first}`} onClick={() => show(place)}>
      {text}
    </button>
  );
}

interface Entry {
  readonly name: string;
  readonly lines: readonly string[];
  readonly place?: LineRange;
  readonly links?: RemarkData["links"];
  readonly onStep?: (step: number) => void;
}

function LinkedLine({ text, links, onStep }: { readonly text: string } & Pick<Entry, "links" | "onStep">) {
  const link = links?.find(({ line }) => line === text);
  if (!link || !onStep) return text;
  return (
    <>
      <button type="button" class="link" onClick={() => onStep(link.step)}>
        {link.text}
      </button>
      {text.slice(link.text.length)}
    </>
  );
}

/**
 * Splits off a line's trailing annotation, such as a location or a process, which the text report separates with three
 * spaces.
 */
export const splitAnnotation = (line: string): string[] => line.split(/ {3}(?=\()/);

/** An entry of a `<dl>`. It renders nothing if there are no lines. */
export const Listed = ({ name, lines, place, links, onStep }: Entry) =>
  lines.length > 0 && (
    <>
      <dt>
        <LocationLink place={place}>{name}</LocationLink>
      </dt>
      <dd>
        {lines.map(splitAnnotation).map(([text, ...aside]) => (
          <p class="hanging">
            <LinkedLine text={text!} links={links} onStep={onStep} />{" "}
            {aside.length > 0 && <span class="aside soft">{aside}</span>}
          </p>
        ))}
      </dd>
    </>
  );

export const BlockedTable = ({ blocked }: { readonly blocked: readonly BlockedData[] }) => (
  <table class="blocked">
    <tbody>
      {blocked.map(({ processes, action, reason, values, place }) => (
        <tr>
          <td>{processes.join(", ")}</td>
          <td>
            <LocationLink place={place}>{action}</LocationLink>
          </td>
          <td>
            {reason}
            {values.map((value) => (
              <p class="soft">{value}</p>
            ))}
          </td>
        </tr>
      ))}
    </tbody>
  </table>
);
