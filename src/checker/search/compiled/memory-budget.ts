/** The memory that an in-memory search may still use, in pages of 64 KiB. */
import { pageBytes } from "../../engine/index.ts";

export class MemoryBudget {
  pagesLeft: number;
  /** Whether the system has refused memory that the budget allowed. */
  isRefused = false;

  constructor(bytes: number) {
    this.pagesLeft = Math.max(1, Math.floor(bytes / pageBytes));
  }

  /** Takes pages from the budget. Returns false, and takes nothing, if too few are left. */
  reserve(pages: number): boolean {
    if (pages > this.pagesLeft) return false;
    this.pagesLeft -= pages;
    return true;
  }

  release(pages: number): void {
    this.pagesLeft += pages;
  }

  /** Reserves `bytes` and calls `request` to get them from the system. Returns false if either refuses. */
  allocate(bytes: number, request: () => unknown): boolean {
    const pages = Math.ceil(bytes / pageBytes);
    if (!this.reserve(pages)) return false;
    try {
      request();
      return true;
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.isRefused = true;
      this.release(pages);
      return false;
    }
  }
}
