/**
 * Makes `tmpdir()` a real path, as the paths of modules and the working folder are. On macOS it leads through a symbolic
 * link, and on Windows it may have short names such as `RUNNER~1`.
 */
import { realpathSync } from "node:fs";
import { tmpdir } from "node:os";

process.env[process.platform === "win32" ? "TEMP" : "TMPDIR"] = realpathSync.native(tmpdir());
