/**
 * Renders a run for export. The image has no selection, and always includes the line that states the bounds of the
 * check.
 */
import { shorten } from "../../../base/support/index.ts";
import { blockedLine, mermaid, type ResultData, type RunData, toneMarks } from "../../../output/view/run/index.ts";
import { type Picture, pictureScale } from "../controls/picture.tsx";
import { locationText } from "./components.tsx";
import { Diagram } from "./diagram/diagram.tsx";
import { marks } from "./diagram/marks.ts";
import { laneHeading, lineHeight, measure, wrapParts } from "./diagram/sheet.ts";
import type { Reader } from "./reader.ts";
import { furtherRemarks, lastReads } from "./why.tsx";

/** Returns the labelled sections shown below the steps. */
function explanation(run: RunData): RunData["remarks"] {
  return [
    { label: "formula", lines: run.formula ? [run.formula.text] : [] },
    { label: "end", lines: lastReads(run) },
    { label: "blocked", lines: run.blocked.map(blockedLine) },
    ...furtherRemarks(run).filter(({ label }) => label !== "again" && label !== "cites"),
  ];
}

function drawing(run: RunData, result: ResultData) {
  const ch = pictureScale.character;
  const sheet = measure(run, { width: pictureScale.width, ch });
  const { width, columns, rows, lanes, forever, bottom } = sheet;
  const wrapped = (lines: readonly string[]) =>
    lines.flatMap((line) => wrapParts(line.split(" "), (width - 96) / ch, " "));
  const write = (kind: string, x: number, y: number, lines: readonly string[], anchor?: "middle" | "end") =>
    lines.map(
      (line, index) =>
        line && (
          <text class={kind} x={x} y={y + index * lineHeight} text-anchor={anchor}>
            {line}
          </text>
        ),
    );

  const title = wrapped([`${toneMarks[run.tone]} ${run.title}`]);
  const below = explanation(run).flatMap(({ label, lines }) =>
    wrapped(lines).map((line, index) => ({ label: index === 0 ? label : "", line })),
  );
  const within = wrapped([
    [result.verdict, run.extent, run.place && locationText(run.place)].filter(Boolean).join(" · "),
    ...result.notes.map(({ text }) => text),
  ]);
  const top = 20 + title.length * lineHeight;
  const foot = bottom + 32 + below.length * lineHeight;
  const height = top + foot + within.length * lineHeight;
  return (
    <svg width={width} height={height} viewBox={`0 0 ${width} ${height}`}>
      <title>{run.title}</title>
      {write("title", 16, 26, title)}
      <g transform={`translate(0 ${top})`}>
        {columns.map(({ name, x, characters }, index) => {
          const cell = (kind: string, y: number, lines: readonly string[]) =>
            index === 0 ? write("small", x + characters * ch, y, lines, "end") : write(kind, x, y, lines);
          return [
            cell("small", 18, [name]),
            rows.map(({ y, cells }) =>
              cell(
                "label",
                y + 4,
                cells[index]!.map((line) => shorten(line, characters)),
              ),
            ),
          ];
        })}
        {[...lanes].map(([name, x]) => write("label", x, 18, [laneHeading(name)], "middle"))}
        {forever && write("small", 44, forever.top + 18, [forever.text])}
        <Diagram marks={marks(run, sheet)} width={width} top={0} bottom={bottom} />
        {write(
          "small",
          16,
          bottom + 24,
          below.map(({ label }) => label),
        )}
        {write(
          "label",
          80,
          bottom + 24,
          below.map(({ line }) => line),
        )}
        {write("small", 16, foot, within)}
      </g>
    </svg>
  );
}

/** Returns the `draw` function for `PictureButton`, or undefined unless steps are shown. */
export function pictureOf(reader: Reader): (() => Picture) | undefined {
  const [run, result] = [reader.run.value, reader.result.value];
  if (!run?.steps.length || !result || reader.view.value !== "steps") return undefined;
  return () => ({ title: run.title, drawing: drawing(run, result), texts: { Mermaid: mermaid(run, result) } });
}
