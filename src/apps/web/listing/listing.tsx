/** A read-only listing of a model's source, with the result's line marks. */
import type { ComponentChild } from "preact";
import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { Coloured, LineRange } from "../../../output/view/run/index.ts";
import { useWidth } from "../controls/screen.ts";
import type { LineMark } from "../result/line-marks.ts";

function colouredLines(text: string, colours: readonly Coloured[]) {
  let next = 0;
  return [...text.trimEnd().matchAll(/(?<=^|\n)[^\r\n]*/g)].map(({ 0: line, index }) => {
    const parts: ComponentChild[] = [];
    let done = index;
    for (; (colours[next]?.[0] ?? Infinity) < index + line.length; next++) {
      const [start, end, kind] = colours[next]!;
      parts.push(text.slice(done, start), <span class={kind}>{text.slice(start, end)}</span>);
      done = end;
    }
    return <span>{[...parts, text.slice(done, index + line.length)]}</span>;
  });
}

interface Props {
  readonly label: string;
  readonly text: string;
  readonly colours?: readonly Coloured[];
  readonly marks: ReadonlyMap<number, LineMark>;
  /** The lines to scroll into view. */
  readonly place?: LineRange;
}

export function Listing({ label, text, colours, marks, place }: Props) {
  const pane = useRef<HTMLElement>(null);
  const lines = useMemo(() => colouredLines(text, colours ?? []), [text, colours]);
  const isVisible = useWidth(pane) > 0;
  useLayoutEffect(() => {
    const { children, scrollTop, clientHeight } = pane.current!;
    const [first, last] = [place?.first, place?.last].map(
      (line = 0) => (children[line - 1] as HTMLElement | undefined)?.offsetTop,
    );
    if (first === undefined || last === undefined) return;
    if (first < scrollTop + 40 || last > scrollTop + clientHeight - 60)
      pane.current!.scrollTop = Math.min(first - 40, (first + last - clientHeight) / 2);
  }, [place, isVisible]);
  return (
    <section ref={pane} class="editor listing" aria-label={label} tabIndex={0} data-area>
      {lines.map((line, index) => (
        <div class={marks.get(index + 1)?.kind} aria-current={index + 1 === place?.first || undefined}>
          <b>{marks.get(index + 1)?.gutterText}</b>
          <span class="number">{index + 1}</span>
          {line}
        </div>
      ))}
    </section>
  );
}
