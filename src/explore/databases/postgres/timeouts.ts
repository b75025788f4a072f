/**
 * The settings that would start a real timer. Each is redirected to a setting `lockstep.NAME`, which holds its value as SHOW
 * prints it. That setting accepts any text, so an invalid value is not redirected, and the server itself rejects it.
 */

/** The timeouts that follow the virtual clock. */
export const timeoutNames = [
  "statement_timeout",
  "lock_timeout",
  "idle_in_transaction_session_timeout",
  "transaction_timeout",
  "idle_session_timeout",
] as const;

/** In milliseconds. */
export type Timeouts = Readonly<Record<(typeof timeoutNames)[number], number>>;

export const redirectedSettings: readonly string[] = [...timeoutNames, "deadlock_timeout"];

/** The real timeouts are 0, but this one cannot be turned off. */
export const realDeadlockTimeout = "20d";

/** The redirected settings that exist in a major version of the server. */
export const redirectedSettingsOf = (version: number): readonly string[] =>
  redirectedSettings.filter((name) => name !== "transaction_timeout" || version >= 17);

const units: readonly (readonly [name: string, milliseconds: number])[] = [
  ["d", 86_400_000],
  ["h", 3_600_000],
  ["min", 60_000],
  ["s", 1000],
  ["ms", 1],
  ["us", 0.001],
];

/** Rounds a half to the even neighbour, as the server does. */
const rounded = (value: number): number =>
  Math.abs(value % 1) === 0.5 ? 2 * Math.round(value / 2) : Math.round(value);

/** Reads a value as the server does: `010` is octal, and `1.51min` is rounded to seconds. NaN if it is malformed. */
function millisecondsOf(text: string): number {
  const [integer = "", sign = "", digits = ""] = /^\s*([-+]?)(0x[\da-f]+|0[0-7]*|\d+)/i.exec(text) ?? [];
  const isDecimal = /^[.e]/i.test(text.slice(integer.length));
  const number = isDecimal ? /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?/i.exec(text)?.[0] : integer;
  if (!number) return Number.NaN;
  const value = isDecimal ? Number(number) : Number(`${sign}1`) * Number(digits.replace(/^0(?=\d)/, "0o"));
  const unit = text.slice(number.length).trim();
  if (unit === "") return rounded(value);
  const at = units.findIndex(([name]) => name === unit);
  if (at < 0) return Number.NaN;
  const [exact, step] = [value * units[at]![1], units[at + 1]?.[1]];
  return rounded(step ? rounded(exact / step) * step : exact);
}

/** A timeout of 0 never ends. */
export const durationOf = (text: string): number => millisecondsOf(text) || Number.POSITIVE_INFINITY;

/** What SHOW prints after a setting has been given this value: `5s` for `5000`. Undefined if the server rejects it. */
export function shownValueOf(name: string, text: string): string | undefined {
  const value = millisecondsOf(text);
  if (!(value >= (name === "deadlock_timeout" ? 1 : 0) && value < 2 ** 31)) return undefined;
  const [unit, size] = units.find(([, size]) => value % size === 0)!;
  return value === 0 ? "0" : `${value / size}${unit}`;
}

/** Redirects a parameter with which a session starts. In `options`, those are like `-c lock_timeout=5` or `--lock-timeout=5`. */
export function redirectedParameter(name: string, value: string, version: number): readonly [string, string] {
  if (name === "options") {
    const redirect = (word: string): string => {
      const [, flag = "", setting = "", text = ""] = /^(-c|--)?([\w-]+)=(.*)/s.exec(word) ?? [];
      const pair = redirectedParameter(setting.replaceAll("-", "_"), text.replace(/\\(.)/gs, "$1"), version);
      return pair[0].startsWith("lockstep.") ? flag + pair.join("=") : word;
    };
    return [name, value.replace(/(?:\\.|\S)+/gs, redirect)];
  }
  const setting = name.toLowerCase();
  const shown = redirectedSettingsOf(version).includes(setting) ? shownValueOf(setting, value) : undefined;
  return shown ? [`lockstep.${setting}`, shown] : [name, value];
}
