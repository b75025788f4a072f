/** Decides which values in the environment are secrets. Masking a value such as `production` would only garble a report. */

export type Variables = Readonly<Record<string, string | undefined>>;

export interface Secret {
  readonly value: string;
  /** What a report shows instead, such as `$PAYMENT_KEY` or `$DATABASE_URL.password`. */
  readonly label: string;
  /** Whether the variable's name or a URL marks it as a secret. Otherwise it only looks like one, as `build-4f9a27c1` does. */
  readonly isCertain: boolean;
}

const passwordName = /(?:PASS(?:WORD|WD|PHRASE)?|.PWD|SECRET|TOKEN|(?:API|ACCESS|SECRET|PRIVATE)_?KEY)$/i;
/** Under these names, a few words may be a passphrase. */
const passphraseName = /PASSW|PASSPHRASE|SECRET|TOKEN|CREDENTIAL|SALT|AUTH$|(?:ENCRYPTION|SIGNING|MASTER)_?KEY/i;
const sensitiveName = /KEY|TOKEN|SECRET|PASS|CREDENTIAL|PRIVATE|SALT|COOKIE|WEBHOOK|DSN|AUTH(?!OR(?!IZ))/i;
/** The variables of the system, of package managers, of test runners and of CI services. */
const systemName =
  /^(?:_|\w*PATH|PWD|OLDPWD|USER|LOGNAME|HOSTNAME|LANG\w*|TERM\w*|PS\d|LS_COLORS|NODE_(?:OPTIONS|VERSION)|(?:LC|XDG|npm|BASH_FUNC|GITHUB|RUNNER|CI|VITEST|JEST)_.+)$/;

const placeholder =
  /^(?:password|postgres(?:ql)?|database|changeme|lockstep|production|development|disabled|required|optional|undefined)$/i;
const number = /^[-\d.]{1,15}$/;
const word = /^[A-Za-z][a-z]{0,11}$/;
const path = /^(?:(?:~|\.{0,2})\/|[A-Za-z]:\\)|^[\w./-]+\.[a-z]{2,5}$/;
const address = /^(?:\w+:\/\/[\w.-]+(?::\d+)?\/?|[\w.-]+:\d+)$/;
const userInUrl = /\/\/([^\s/:@]*):(\S+)@/;

/** Whether a text is at most `limit` words, as in `orderId`, `created_at` or `user-cache`. Random letters rarely pass. */
export function isPlainWords(text: string, limit = 3): boolean {
  const words = text.split(/[-_.: ]|(?<=[a-z])(?=[A-Z])/);
  const isWord = (one: string) => /^(?:[A-Za-z][a-z]{1,15}|[A-Z]{2,12})$/.test(one) && !/[^aeiouy]{5}/i.test(one);
  return words.length <= limit && words.every(isWord);
}

/** An identifier or a slug, which may have a version, as in `cache-v2`. */
const isSlug = (value: string): boolean =>
  !value.includes(" ") && isPlainWords(value.replace(/[-_.:]?[vV]\d{1,2}\b|[-_.:]\d$/, ""), 5);

/** Whether a password is worth masking. `isPublic` recognizes what a report shows anyway, such as the name of the project. */
function isPassword(value: string, isPublic: (value: string) => boolean): boolean {
  if (value.length < 6 || number.test(value)) return false;
  return !word.test(value) || (value.length >= 8 && !placeholder.test(value) && !isPublic(value));
}

function isSecret(name: string, value: string, isPublic: (value: string) => boolean): boolean {
  if (name === "OLDPWD" || !isPassword(value, isPublic)) return false;
  if (passwordName.test(name)) return true;
  if (word.test(value) || address.test(value) || isPublic(value)) return false;
  if (isSlug(value) && !passphraseName.test(name)) return false;
  // A random key in base 64 may begin with a slash.
  if (path.test(value) && !/^\/[^/]{16}/.test(value)) return false;
  if (sensitiveName.test(name)) return true;
  if (systemName.test(name)) return false;
  // `Bearer 4f9a27c1` is a secret, but a command or a sentence is not.
  if (/\s/.test(value)) return value.split(/\s+/).some((part) => isSecret(name, part, isPublic));
  return value.length >= 20 || (value.length >= 8 && /\d/.test(value) && /[A-Za-z]/.test(value));
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

const withoutPunctuation = (text: string): string => text.replace(/[^\p{L}\p{N}]/gu, "");

/**
 * The secrets in one or more environments, and those of their parts that code may use alone. `ownTexts` are what a report shows
 * anyway, such as paths and the model. A value that occurs in them is a secret only if it is named as a password or token.
 */
export function secretsIn(
  variables: Variables | readonly Variables[],
  ...ownTexts: readonly string[]
): readonly Secret[] {
  // The mask ignores punctuation too, so `cache-v2` would match `cache_v2`.
  const own = ownTexts.map(withoutPunctuation);
  const entries = [variables]
    .flat()
    .flatMap((one) => Object.entries(one))
    .map(([name, value = ""]) => [name, String(value).trim()] as const);
  // A test database often has the same word as its name, its user and its password.
  const names = entries.flatMap(([name, value]) =>
    /(?:USER|USERNAME|DB|DATABASE)$/.test(name) && word.test(value) ? value : (userInUrl.exec(value)?.[1] ?? []),
  );
  const isPublic = (value: string) =>
    names.includes(value) || own.some((text) => text.includes(withoutPunctuation(value) || value));
  const [wholes, parts]: [Secret[], Secret[]] = [[], []];
  for (const [name, value] of entries) {
    const inUrl = userInUrl.exec(value)?.[2];
    const password = inUrl ?? /\b(?:password|pwd)=([^\s;&]+)/i.exec(value)?.[1];
    const label = `$${name}.password`;
    if (password && isPassword(decoded(password), isPublic))
      parts.push({ value: decoded(password), label, isCertain: true });
    else if (inUrl) parts.push({ value: `:${inUrl}@`, label: `:${label}@`, isCertain: true });
    if (!password && !isSecret(name, value, isPublic)) continue;
    const isCertain = Boolean(password) || passwordName.test(name) || sensitiveName.test(name);
    wholes.push({ value, label: `$${name}`, isCertain });
    for (const token of value.match(/[\w+-]{16,}/g) ?? [])
      if (/\d/.test(token) && !isPublic(token)) parts.push({ value: token, label: `$${name}.part`, isCertain });
  }
  return [...wholes, ...parts];
}
