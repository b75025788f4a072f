/** Detects that the working folder has been deleted. Node then fails in many places, also with absolute paths. */

/** Unlike `process.cwd`, this is never cached. */
export function isWorkingFolderGone(): boolean {
  try {
    process.getBuiltinModule("node:fs").realpathSync.native(".");
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ENOENT";
  }
}

/** Ends the process as for any other error of the environment. */
export function requireWorkingFolder(): void {
  if (!isWorkingFolderGone()) return;
  console.error(
    "error[usage] the working folder has been deleted\n  hint     change to a folder that exists, and start the command again",
  );
  process.exit(151);
}
