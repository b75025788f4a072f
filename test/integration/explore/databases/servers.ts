/** Starts the private servers of these tests. `LOCKSTEP_SERVERS` names a folder with other versions of their programs. */
import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { postgres, redis } from "../../../../src/index.ts";

// The thread that talks to the servers runs from `dist`.
execFileSync(process.execPath, ["build.js"]);

const bin = process.env.LOCKSTEP_SERVERS;

export const startPostgres = (setup?, options = {}) => postgres({ setup, bin, ...options });
export const startRedis = (setup?, options = {}) => redis({ setup, bin, ...options });

/** The path of a file that may import the packages of `test/clients`. */
export const clientFile = (name: string) => resolve("test/clients", name);
