/** Counts how often each node has been started, in one search or in all searches of a case. */

export class StartCounts {
  readonly #counts = new Map<string, number>();
  readonly #services: Set<string>;

  /** `services` are counted even if they never listen. */
  constructor(services: Iterable<string> = []) {
    this.#services = new Set(services);
  }

  /** The starts of the services, as a part of the statistics. Empty if there is no service. */
  get statistics(): { readonly starts?: number } {
    const counts = Array.from(this.#services, (name) => this.#counts.get(name) ?? 0);
    return counts.length > 0 ? { starts: counts.reduce((sum, count) => sum + count) } : {};
  }

  addStart(node: string): void {
    this.#counts.set(node, (this.#counts.get(node) ?? 0) + 1);
  }

  /** Makes a node that listens for HTTP requests a service. */
  addService(node: string): void {
    this.#services.add(node);
  }
}
