/** Quotes arguments for command lines that the user may copy into a shell. */

export type ShellKind = "posix" | "cmd";

/** The shell of this machine. A browser has no `process`. */
export const localShell = (): ShellKind => (globalThis.process?.platform === "win32" ? "cmd" : "posix");

/** Quotes `text` if the shell would not read it as one argument. */
export function shellQuote(text: string, shell: ShellKind = localShell()): string {
  if (shell === "posix") return /^[\w./=,:+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
  if (/^[\w./=,:+~\\-]+$/.test(text)) return text;
  // `cmd.exe` expands `"%NAME%"` but not `%"NAME"%`, and ends a quoted text at `\"`.
  // The program halves backslashes before a quote.
  const quote = (part: string): string => `"${part.replace(/\\+(?="|$)/g, "$&$&").replaceAll('"', '""')}"`;
  return text.replace(/[^%]+|^$/g, quote);
}
