/** Compiles the WebAssembly modules of a search and allocates the memory that its workers share. */
import { type Assembly, maxPages, pageBytes } from "../../engine/index.ts";
import { ControlBlock, controlInts } from "./control-block.ts";
import type { Executable, SharedMemory } from "./explorer.ts";
import { frontierInts } from "./frontier.ts";

export interface Preparation {
  readonly program: Executable;
  readonly shared: SharedMemory;
}

export interface PrepareOptions {
  readonly memoryBytes: number;
  readonly seed: number;
  readonly maxTablePages?: number;
}

export function prepare(assembly: Assembly, options: PrepareOptions): Preparation {
  const pages = Math.max(1, Math.floor(options.memoryBytes / pageBytes));
  const chunkPages = assembly.addresses.chunkBytes / pageBytes;
  const frontierCount = Math.min(8, Math.ceil(pages / maxPages));
  const maxChunks = Math.min(Math.floor(maxPages / chunkPages) * frontierCount, Math.ceil(pages / chunkPages) + 64);
  const shared: SharedMemory = {
    control: new SharedArrayBuffer((controlInts + frontierInts(maxChunks)) * 4),
    ...reserve(frontierCount, assembly.tables),
  };
  const control = new ControlBlock(shared.control);
  control.set("pagesLeft", Math.min(pages, 2 ** 30));
  control.set("active", 1);
  const program: Executable = {
    assembly,
    search: new WebAssembly.Module(assembly.search),
    table: new WebAssembly.Module(assembly.table),
    seed: options.seed,
    maxTablePages: options.maxTablePages ?? maxPages,
    maxChunks,
  };
  return { program, shared };
}

/**
 * Reserves shared memories that can each grow to 4 GiB. Only pages that are written use physical memory. If address
 * space is limited, falls back to one memory for the frontier and one for the table.
 */
function reserve(frontierCount: number, tableCount: number): Omit<SharedMemory, "control"> {
  try {
    return { frontier: memories(frontierCount, 0), tables: memories(tableCount, 1) };
  } catch (error) {
    if (frontierCount + tableCount === 2) throw error;
    return { frontier: memories(1, 0), tables: memories(1, 1) };
  }
}

function memories(count: number, initial: number): WebAssembly.Memory[] {
  return Array.from({ length: count }, () => new WebAssembly.Memory({ initial, maximum: maxPages, shared: true }));
}
