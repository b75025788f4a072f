/** Removes what terminals and container tools add to the lines that a program writes. */

// biome-ignore lint/suspicious/noControlCharactersInRegex: ANSI sequences and the separator of RFC 7464 are control characters.
const controlSequence = /\x1b\[[0-9;?]{0,40}[A-Za-z]|^\x1e/g;

const compose = String.raw`[\w][\w.-]{0,200} {1,200}\|(?: |$)`;
const kubectl = String.raw`\[pod/[^\]\s]{1,400}\](?: |$)`;
const time = String.raw`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d{1,9})?(?:Z|[+-]\d\d:\d\d)`;
/** The prefix added by `--timestamps`. In a container runtime's files, the stream and the tag of a full line follow. */
const timestamp = `${time}(?: std(?:out|err) F)?(?: |$)`;
const prefix = new RegExp(`^(?:${compose}|${kubectl})?(?:${timestamp})?\ufeff?`);
/** A line may hold a whole array of records, each of which asks for the prefix. */
export const maxPrefixLength = 2000;

/** Captures the container, the time, the stream, and `P` for a part of a line or `F` for its end. */
export const runtimePrefix = new RegExp(`^(${compose}|${kubectl})?(${time}) (stdout|stderr) ([PF])(?: |$)`);

const onlyTime = new RegExp(`^${time}$`);

export const isTimestamp = (value: unknown): value is string => typeof value === "string" && onlyTime.test(value);

export const stripColours = (text: string): string => text.replace(controlSequence, "");

/** The line without ANSI colour codes, and without the prefix of `docker compose logs` or `kubectl logs`. */
export const stripDecoration = (text: string): string => stripColours(text).replace(prefix, "");

/** The prefix that `stripDecoration` removes, such as `web-1  | `. */
export const decorationOf = (text: string): string => prefix.exec(stripColours(text.slice(0, maxPrefixLength)))![0];

const container = new RegExp(`^(?:${compose}|${kubectl})`);

/** The container that a prefix names, without padding, or `""`. */
export const containerOf = (decoration: string): string => container.exec(decoration)?.[0].split(" ")[0] ?? "";
