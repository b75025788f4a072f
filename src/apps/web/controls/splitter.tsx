/** The draggable divider between the model and the result. It sets `--editor-width` on the element that contains both. */
import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";

/** The editor's share of the width, in percent. */
const share = { initial: 38, narrow: 26, min: 20, max: 75, keyStep: 2 };
const storageKey = "lockstep editor width";

const clamped = (percent: number): number => Math.round(Math.min(share.max, Math.max(share.min, percent)) * 10) / 10;

function storedShare(initial: number): number {
  try {
    return clamped(Number(localStorage.getItem(storageKey)) || initial);
  } catch {
    return initial;
  }
}

/** If `startsNarrow`, the result gets more of the width until the user moves the divider. */
export function Splitter({ startsNarrow = false }: { readonly startsNarrow?: boolean }) {
  const initial = startsNarrow ? share.narrow : share.initial;
  const handle = useRef<HTMLDivElement>(null);
  const percent = useSignal(storedShare(initial));
  useLayoutEffect(
    () => handle.current?.parentElement?.style.setProperty("--editor-width", `${percent.value}%`),
    [percent.value],
  );

  function resize(wanted: number): void {
    percent.value = clamped(wanted);
    try {
      localStorage.setItem(storageKey, String(percent.value));
    } catch {
      // Without storage, the width lasts until the page is reloaded.
    }
  }

  function grab(event: PointerEvent): void {
    event.preventDefault();
    handle.current?.setPointerCapture(event.pointerId);
  }

  function drag({ pointerId, clientX }: PointerEvent): void {
    if (handle.current?.hasPointerCapture(pointerId)) resize((100 * clientX) / document.documentElement.clientWidth);
  }

  function press(event: KeyboardEvent): void {
    const [narrower, wider] = [percent.value - share.keyStep, percent.value + share.keyStep];
    const wanted = { ArrowLeft: narrower, ArrowRight: wider, Home: share.min, End: share.max }[event.key];
    if (wanted === undefined) return;
    event.preventDefault();
    resize(wanted);
  }

  return (
    // biome-ignore lint/a11y/useSemanticElements: a movable separator is a widget, which `hr` is not
    <div
      ref={handle}
      class="splitter wide-only"
      role="separator"
      aria-label="Width of the model pane"
      aria-orientation="vertical"
      aria-valuenow={percent.value}
      aria-valuemin={share.min}
      aria-valuemax={share.max}
      tabIndex={0}
      onPointerDown={grab}
      onPointerMove={drag}
      onDblClick={() => resize(initial)}
      onKeyDown={press}
    />
  );
}
