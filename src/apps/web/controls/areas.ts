/**
 * Keyboard navigation: F6 moves the focus to the next area, and Shift+F6 to the previous one. An area is an element
 * with `data-area`.
 */

const focusable = ':is([tabindex="0"], [contenteditable="true"], button, select, input):not(:disabled)';

/** The document's `keydown` listener. */
export function moveBetweenAreas(event: KeyboardEvent): void {
  if (event.key !== "F6") return;
  event.preventDefault();
  const areas = [...document.querySelectorAll<HTMLElement>("[data-area]")].flatMap((area) => {
    const candidates = [area, ...area.querySelectorAll<HTMLElement>(focusable)];
    const entrance = candidates.find(
      (element) => element.matches(focusable) && element.checkVisibility({ visibilityProperty: true }),
    );
    return entrance ? [{ area, entrance }] : [];
  });
  const here = areas.findLastIndex(({ area }) => area.contains(document.activeElement));
  areas.at(event.shiftKey ? Math.max(0, here) - 1 : (here + 1) % areas.length)?.entrance.focus();
}
