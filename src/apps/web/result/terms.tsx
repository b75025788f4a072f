/** Small components shared by the panels. */
import { type ComponentChildren, createContext } from "preact";
import { useContext } from "preact/hooks";
import { type BlockedData, type LineRange, signs, type Tone } from "../../../output/view/run/index.ts";

export const Sign = ({ tone }: { readonly tone: Tone }) => (
  <span class={tone === "open" ? "by-fault" : tone}>{signs[tone]} </span>
);

/** A value, highlighted if it has changed. */
export const Marked = ({ now, old = now }: { readonly now: string; readonly old?: string }) =>
  old === now ? now : <mark>{now}</mark>;

/** The callback that shows lines of a model's source. */
export const ShowPlace = createContext<((place: LineRange) => void) | undefined>(undefined);

export const placeText = ({ path, first }: LineRange): string => `${path.replace(/.*[/\\]/, "")}:${first}`;

export function PlaceLink({ place, children }: { readonly place?: LineRange; readonly children?: ComponentChildren }) {
  const show = useContext(ShowPlace);
  const text = children ?? (place && placeText(place));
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
}

/**
 * Splits off a line's trailing annotation, such as a location or a process, which the text report separates with three
 * spaces.
 */
export const withAside = (line: string): string[] => line.split(/ {3}(?=\()/);

/** An entry of a `<dl>`. It renders nothing if there are no lines. */
export const Listed = ({ name, lines, place }: Entry) =>
  lines.length > 0 && (
    <>
      <dt>
        <PlaceLink place={place}>{name}</PlaceLink>
      </dt>
      <dd>
        {lines.map(withAside).map(([text, ...aside]) => (
          <p class="hanging">
            {text} {aside.length > 0 && <span class="aside soft">{aside}</span>}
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
            <PlaceLink place={place}>{action}</PlaceLink>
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
