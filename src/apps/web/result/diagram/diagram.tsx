/** Renders a diagram's marks as SVG, for the page and for export. */

import { type Caption, captionHeight } from "./captions.ts";
import type { Marks, Stroke } from "./marks.ts";

interface Props {
  readonly marks: Marks;
  readonly width: number;
  /** Only marks between `top` and `bottom` are drawn. */
  readonly top: number;
  readonly bottom: number;
  readonly focus?: number;
}

const box = (x: number, y: number, width: number, height: number): string =>
  `M${x.toFixed(1)} ${y.toFixed(1)}h${width.toFixed(1)}v${height}h-${width.toFixed(1)}z`;

export function Diagram({ marks, width, top, bottom, focus = -1 }: Props) {
  const isNow = ({ steps }: Stroke | Caption) => steps?.includes(focus);
  const captions = marks.captions.filter(({ y }) => y >= top && y <= bottom);
  const holes = captions.map((caption) =>
    box(caption.x - caption.width / 2, caption.y - captionHeight / 2, caption.width, captionHeight),
  );
  // Highlighted strokes are drawn again on top, so nothing else changes when the selection moves.
  const drawn = (strokes: readonly Stroke[]) => [
    strokes
      .filter((stroke) => stroke.bottom >= top && stroke.top <= bottom)
      .map(({ kind, path }) => <path class={kind} d={path} />),
    strokes.filter(isNow).map(({ kind, path }) => <path class={`${kind} now`} d={path} />),
  ];
  return (
    <g class="diagram">
      <clipPath id="beside-captions">
        <path clip-rule="evenodd" d={box(0, top, width, bottom - top) + holes.join("")} />
      </clipPath>
      <g clip-path="url(#beside-captions)">{drawn(marks.lines)}</g>
      {drawn(marks.symbols)}
      {captions.map((caption) => (
        <text
          class={`${caption.kind}${isNow(caption) ? " now" : ""}`}
          x={caption.x.toFixed(1)}
          y={(caption.y + 4).toFixed(1)}
        >
          {caption.text}
        </text>
      ))}
    </g>
  );
}
