/** Marks as SVG, on the page and in a picture. */
import type { Marks, Shape } from "./marks.ts";
import { type Word, wordHeight } from "./words.ts";

interface Props {
  readonly marks: Marks;
  readonly width: number;
  /** Only what lies between these two is drawn. */
  readonly top: number;
  readonly bottom: number;
  readonly focus?: number;
}

const box = (x: number, y: number, width: number, height: number): string =>
  `M${x.toFixed(1)} ${y.toFixed(1)}h${width.toFixed(1)}v${height}h-${width.toFixed(1)}z`;

export function Diagram({ marks, width, top, bottom, focus = -1 }: Props) {
  const isNow = ({ steps }: Shape | Word) => steps?.includes(focus);
  const words = marks.words.filter(({ y }) => y >= top && y <= bottom);
  const holes = words.map((word) => box(word.x - word.width / 2, word.y - wordHeight / 2, word.width, wordHeight));
  // What is in focus is drawn once more, on top: nothing else changes from step to step.
  const drawn = (shapes: readonly Shape[]) => [
    shapes
      .filter((shape) => shape.bottom >= top && shape.top <= bottom)
      .map(({ kind, path }) => <path class={kind} d={path} />),
    shapes.filter(isNow).map(({ kind, path }) => <path class={`${kind} now`} d={path} />),
  ];
  return (
    <g class="diagram">
      <clipPath id="beside-words">
        <path clip-rule="evenodd" d={box(0, top, width, bottom - top) + holes.join("")} />
      </clipPath>
      <g clip-path="url(#beside-words)">{drawn(marks.lines)}</g>
      {drawn(marks.signs)}
      {words.map((word) => (
        <text class={`${word.kind}${isNow(word) ? " now" : ""}`} x={word.x.toFixed(1)} y={(word.y + 4).toFixed(1)}>
          {word.text}
        </text>
      ))}
    </g>
  );
}
