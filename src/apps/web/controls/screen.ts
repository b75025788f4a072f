/** Hooks and helpers for screen size, font metrics and scrolling. */
import type { RefObject } from "preact";
import { useLayoutEffect, useMemo, useState } from "preact/hooks";

export function useMedia(query: string): boolean {
  const media = useMemo(() => matchMedia(query), [query]);
  const [matches, setMatches] = useState(media.matches);
  useLayoutEffect(() => {
    const update = () => setMatches(media.matches);
    media.addEventListener("change", update);
    return () => media.removeEventListener("change", update);
  }, [media]);
  return matches;
}

export const useIsPhone = (): boolean => useMedia("(max-width: 760px)");

/** Returns an element's width or height, measured before the first paint. It is 0 while the element is hidden. */
export function useExtent(element: RefObject<HTMLElement | null>, side: "clientWidth" | "clientHeight"): number {
  const [extent, setExtent] = useState(0);
  useLayoutEffect(() => {
    const measured = element.current!;
    const observer = new ResizeObserver(() => setExtent(measured[side]));
    observer.observe(measured);
    setExtent(measured[side]);
    return () => observer.disconnect();
  }, [element, side]);
  return extent;
}

export const useWidth = (element: RefObject<HTMLElement | null>): number => useExtent(element, "clientWidth");

export const styleVariable = (name: string): string =>
  getComputedStyle(document.documentElement).getPropertyValue(name);

/** The width of a character in the monospace font at 12 px. */
export function characterWidth(): number {
  const pen = document.createElement("canvas").getContext("2d")!;
  pen.font = `12px ${styleVariable("--mono")}`;
  return pen.measureText("0").width;
}

/** Scrolls as little as possible to keep a point away from the edges. */
export function keepInView(pane: HTMLElement, x: number | undefined, y: number): void {
  const { clientWidth, clientHeight, scrollLeft, scrollTop } = pane;
  if (x !== undefined && (x + 12 > scrollLeft + clientWidth || x - 12 < scrollLeft))
    pane.scrollLeft = x + 48 > clientWidth ? x - clientWidth / 2 : 0;
  if (y + 56 > scrollTop + clientHeight) pane.scrollTop = y + 56 - clientHeight;
  else if (y - 56 < scrollTop) pane.scrollTop = y - 56;
}
