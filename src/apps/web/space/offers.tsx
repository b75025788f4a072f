/**
 * The right panel of the manual walk: the violations in the selected state, and a button for each enabled step (an
 * offer).
 */
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Flaw } from "../../../output/view/space/index.ts";
import { BlockedTable, Listed, LocationLink } from "../result/components.tsx";
import type { ManualWalk } from "./walker.ts";

/** With at least this many enabled steps, a filter field is shown. */
const filterThreshold = 12;

const Flaws = ({ flaws }: { readonly flaws: readonly Flaw[] }) =>
  flaws.map(({ text, place }) => (
    <p class="mono bad">
      ✗ {text} <LocationLink place={place} />
    </p>
  ));

export function Offers({ walker }: { readonly walker: ManualWalk }) {
  const panel = useRef<HTMLElement>(null);
  const [here, { most, words, starts }] = [walker.here.value, walker.listing.value];
  const buttons = () => [...panel.current!.querySelectorAll<HTMLElement>(".offer")];
  // The button that was pressed may not exist in the next state.
  const hadFocus = panel.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (hadFocus && !panel.current!.contains(document.activeElement)) (buttons().at(-1) ?? panel.current!).focus();
  });
  useLayoutEffect(() => {
    if (here?.flaws.length) panel.current!.scrollTop = 0;
  }, [here?.route.length]);

  function press(event: KeyboardEvent) {
    const by = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (by && buttons().length > 0) buttons()[buttons().indexOf(event.target as HTMLElement) + by]?.focus();
    else if (event.key === "Backspace" && !(event.target instanceof HTMLInputElement)) walker.undo();
    else return;
    event.preventDefault();
  }

  const consider = (state?: number) => () => (walker.considered.value = state);
  return (
    <section class="offers" ref={panel} aria-label="Manual steps" tabIndex={0} data-area onKeyDown={press}>
      <h2>
        <span>{starts ? "initial states" : "enabled steps"}</span>
        <button
          type="button"
          class="link"
          title="Backspace"
          aria-disabled={walker.history.value.length === 0}
          onClick={() => walker.undo()}
        >
          Undo
        </button>
        <button
          type="button"
          class="link"
          onClick={() =>
            walker.walk.value?.starts === 1
              ? walker.move(() => ({ route: [] }))
              : walker.list({ starts: !starts, words: "" })
          }
        >
          {starts ? "Keep this walk" : "Restart"}
        </button>
      </h2>
      <div aria-live="polite">
        <Flaws flaws={here?.flaws ?? []} />
        {here?.isOutside && <p class="by-fault">This state violates a constraint, so the search does not expand it.</p>}
      </div>
      {here && (
        <>
          {(here.offerCount >= filterThreshold || words !== "") && (
            <input
              class="expression"
              aria-label="Filter steps"
              placeholder={`filter ${here.offerCount.toLocaleString("en")} steps`}
              value={words}
              onInput={(event) => walker.list({ words: event.currentTarget.value })}
            />
          )}
          {here.offers.map(({ ordinal, name, changes, flaws, state }) => (
            <button
              type="button"
              class="offer"
              onClick={() =>
                walker.take((offers) => {
                  const alike = offers.filter((offer) => offer.name === name);
                  return alike.find((offer) => offer.ordinal === ordinal) ?? alike[0];
                })
              }
              onPointerEnter={consider(state)}
              onFocus={consider(state)}
              onPointerLeave={consider()}
              onBlur={consider()}
            >
              <span>{name}</span>
              {flaws.map(({ text }) => (
                <span class="bad">{` ✗ ${text}`}</span>
              ))}{" "}
              <span class="soft" title={changes.join("\n")}>
                {changes.join(" · ")}
              </span>
            </button>
          ))}
          {here.offerCount > here.offers.length && (
            <button type="button" class="offer" onClick={() => walker.list({ most: 4 * most })}>
              … {(here.offerCount - here.offers.length).toLocaleString("en")} more
            </button>
          )}
          {here.offerCount + here.failures.length === 0 && <p class="soft">{words ? "no matches" : "none"}</p>}
          <Flaws flaws={here.failures} />
          <dl>
            <Listed name="cut by a bound" lines={here.cut} />
            <Listed name="reached" lines={here.reached} />
          </dl>
          {here.blocked.length > 0 && (
            <details open={here.offerCount === 0}>
              <summary>Why not another step?</summary>
              <BlockedTable blocked={here.blocked} />
            </details>
          )}
        </>
      )}
    </section>
  );
}
