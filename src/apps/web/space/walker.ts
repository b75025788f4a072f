/**
 * A manual walk through the state space: its route, the current position, and the undo history. Moves are queued and
 * run in order.
 */
import { batch, computed, signal } from "@preact/signals";
import type { Leg, LiveSpace, Route, Situation, WalkData, WantedRoute } from "../../../output/view/space/index.ts";
import { createReader, type Reader } from "../result/reader.ts";
import type { RemoteSpace } from "./remote.ts";

interface Position {
  readonly route: Route;
  readonly step: number;
}

/** Without a `step`, the position is the end of the route. */
interface WantedPosition {
  readonly route: WantedRoute;
  readonly step?: number;
}

type Goal = Parameters<LiveSpace["routeTo"]>[0];

/** Selects the offers to list. With `starts`, initial states are listed instead of steps. */
const firstListing = { most: 40, words: "", starts: false };
const maxUndoHistory = 1000;

export class ManualWalk {
  /** A navigation state whose only run is the walk. */
  readonly reader = createReader();
  readonly walk = signal<WalkData>();
  readonly here = signal<Situation & { readonly route: Route }>();
  readonly listing = signal(firstListing);
  readonly history = signal<readonly Position[]>([]);
  readonly place = computed(() => this.walk.value?.places[this.reader.step.value] ?? undefined);
  /** The target state of the offer that is hovered or focused. */
  readonly considered = signal<number>();
  readonly #remote: RemoteSpace;
  readonly #results: Reader;
  #queue = Promise.resolve();

  constructor(remote: RemoteSpace, results: Reader) {
    this.#results = results;
    this.#remote = remote;
    this.reader.step.subscribe((step) => {
      if (this.here.peek()?.route.length !== step + 1) this.list(firstListing);
    });
  }

  get position(): Position {
    return { route: this.walk.peek()?.route ?? [], step: this.reader.step.peek() };
  }

  /**
   * Moves without adding to the undo history. `where` is called after the earlier moves have finished, and may return
   * undefined to stay.
   */
  put(where: () => WantedPosition | undefined | Promise<WantedPosition | undefined>): void {
    this.#enqueue(async () => {
      const position = await where();
      if (position) await this.#arrive(position);
    });
  }

  move(where: Parameters<ManualWalk["put"]>[0]): void {
    this.put(async () => {
      const position = await where();
      if (position && this.walk.value)
        this.history.value = [...this.history.value, this.position].slice(-maxUndoHistory);
      return position;
    });
  }

  /** Moves to a goal along a shortest path. */
  jump(goalOf: () => Goal | undefined): void {
    this.move(async () => {
      const goal = goalOf();
      const route = goal === undefined ? [] : await this.#remote.ask("routeTo", goal);
      return route.length > 0 ? { route } : undefined;
    });
  }

  /** Takes a step. `choose` sees the offers after all pending moves. */
  take(choose: (offers: Situation["offers"]) => Leg | undefined): void {
    this.move(() => this.#after(choose));
  }

  back(): void {
    this.put(() => ({ ...this.position, step: Math.max(0, this.position.step - 1) }));
  }

  /** Moves one step along the walk. At its end, takes the first step that leads to an unvisited state. */
  forward(): void {
    this.move(() => {
      const { route, step } = this.position;
      if (step + 1 < route.length) return { route, step: step + 1 };
      const seen = new Set(this.walk.value?.places.map((place) => place?.state));
      return this.#after((offers) => offers.find(({ state }) => !seen.has(state)) ?? offers[0]);
    });
  }

  undo(): void {
    this.put(() => {
      const last = this.history.value.at(-1);
      this.history.value = this.history.value.slice(0, -1);
      return last;
    });
  }

  list(change: Partial<typeof firstListing>): void {
    const listing = { ...this.listing.peek(), ...change };
    this.listing.value = listing;
    this.#enqueue(async () => {
      if (this.walk.value && this.listing.value === listing) this.here.value = await this.#look(this.position, listing);
    });
  }

  #enqueue(work: () => Promise<void>): void {
    this.#queue = this.#queue.then(work).catch(this.#remote.report);
  }

  #after(choose: Parameters<ManualWalk["take"]>[0]): WantedPosition | undefined {
    const here = this.here.value;
    const leg = here && choose(here.offers);
    return here && leg && { route: [...here.route, leg] };
  }

  async #look(position: Position, { most, words, starts }: typeof firstListing) {
    const route = starts ? [] : position.route.slice(0, position.step + 1);
    return { ...(await this.#remote.ask("situation", route, most, words)), route };
  }

  async #arrive(wanted: WantedPosition): Promise<void> {
    const { ask } = this.#remote;
    const walk = await ask("walk", wanted.route);
    const { route, run } = walk;
    const step = Math.max(0, Math.min(wanted.step ?? route.length, route.length - 1));
    const stays = wanted.route === this.position.route && step === this.position.step;
    const here = await this.#look({ route, step }, stays ? this.listing.value : firstListing);
    const result = this.#results.result.value;
    batch(() => {
      // The chart of the previous text is still shown, and the path in it must not flicker.
      const old = this.walk.value;
      const isSame = old?.route.length === route.length && old.route.every(({ name }, at) => name === route[at]!.name);
      this.walk.value = isSame && walk.places.length === 0 ? { ...walk, places: old.places } : walk;
      this.here.value = here;
      if (!stays) this.listing.value = firstListing;
      this.considered.value = undefined;
      this.reader.show(result && run ? [{ ...result, runs: [run] }] : [], () => ({
        watch: (expression) => ask("watch", route, expression),
        // The list of offers replaces the alternatives.
        alternatives: async () => ({ instead: [], blocked: [] }),
      }));
      this.reader.open(0, 0);
      this.reader.step.value = step;
    });
  }
}
