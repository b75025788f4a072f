/** Formats numbers, counted nouns and durations. */

/** Formats a number with thousands separators. Integers avoid `Intl`, whose first use takes about 10 ms. */
export const count = (number: number): string =>
  Number.isSafeInteger(number) ? String(number).replace(/\B(?=(?:\d{3})+$)/g, ",") : number.toLocaleString("en-US");

export const plural = (number: number, one: string, many = `${one}s`): string =>
  `${count(number)} ${number === 1 ? one : many}`;

/** For a number in a result. */
export const rounded = (number: number, digits = 3): number => Number(number.toFixed(digits));

/** Formats a duration: `0.2 s`, `2 min 5 s`. */
export function duration(seconds: number): string {
  if (seconds < 100) return `${seconds.toFixed(1)} s`;
  const minutes = Math.floor(seconds / 60);
  const rest = `${minutes % 60} min ${Math.floor(seconds % 60)} s`;
  return minutes < 60 ? rest : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** Formats an estimate: `40 s`, `12 min`, `3 h`. */
export function roughDuration(seconds: number): string {
  if (seconds < 100) return `${Math.ceil(seconds)} s`;
  return seconds < 6000 ? `${Math.round(seconds / 60)} min` : `${Math.round(seconds / 3600)} h`;
}

const byteUnits = ["KiB", "MiB", "GiB", "TiB"];

/** Formats a size: `312 bytes`, `1.5 GiB`. */
export function byteSize(bytes: number): string {
  const power = Math.min(byteUnits.length, Math.floor(Math.log2(bytes) / 10));
  return power >= 1 ? `${(bytes / 1024 ** power).toFixed(1)} ${byteUnits[power - 1]}` : plural(bytes, "byte");
}
