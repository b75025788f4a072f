/** The words and field names with which logs commonly report the outcome of an operation. Case and separators do not matter. */

const normalize = (word: string): string => word.toLowerCase().replace(/[\s:_?-]/g, "");

function wordSet(words: string): (word: string) => boolean {
  const all = new Set(words.split(/\s+/));
  return (word) => all.has(normalize(word));
}

const isPlainSuccess =
  wordSet(`ok okay done success succeeded successful written stored saved swapped applied committed acquired
  granted released unlocked deleted removed added appended enqueued queued ack acked acknowledged accepted updated inserted`);

/** Maelstrom's replies are `write_ok`, `cas_ok` and so on. */
export const meansSuccess = (word: string): boolean => isPlainSuccess(word) || /^:?(?!not)[a-z]+[_-]ok$/.test(word);

/** Words that mean there is no value. */
export const meansAbsence = wordSet("empty missing absent none notfound keynotfound keydoesnotexist");

/** Words that mean the operation ran but its condition did not hold. */
export const meansRefusal =
  wordSet(`mismatch conflict refused rejected denied busy held taken notswapped notapplied notacquired notheld
  notholder notowner preconditionfailed casfailed comparefailed`);

/** Words that mean any failure, including one in which the operation may not have run. */
export const meansFailure = (word: string): boolean =>
  meansRefusal(word) ||
  /fail|error|exception|time[d ]?out|abort|unavailable|unknown|invalid|^(?:err|not|no$|false$|nack|retry|full|lost|dropped)/.test(
    normalize(word),
  );

/** Whether the tag of a reply that has a value is known to report no failure, as `found` is and `throttled` is not. */
export const isAnswer = (tag: string, operation?: string): boolean =>
  !meansFailure(tag) &&
  ([meansSuccess, meansAbsence, isPresenceFlag, isValueField].some((has) => has(tag)) ||
    /^(?:hit|some|reply|response|2\d\d)?$/i.test(tag) ||
    (operation !== undefined && normalize(tag).startsWith(normalize(operation))));

/** Whether a status, which is a word or an HTTP code, reports a failure or a miss. */
export const isNegativeStatus = (status: unknown): boolean =>
  typeof status === "string"
    ? meansFailure(status) || meansAbsence(status)
    : typeof status === "number" && status >= 400;

/** A boolean field that says whether the operation succeeded. */
export const isSuccessFlag = isPlainSuccess;

/** A boolean field that says whether there was a value. */
export const isPresenceFlag = wordSet("found exists existed present");

/** A field that holds the value itself. */
export const isValueField = wordSet("value val result data item element items elements values count total token");

/** A field that describes the reply rather than the object's value. */
export const isMetadata =
  wordSet(`revision rev modrevision createrevision version etag index term epoch ts time timestamp latency duration
  elapsed node server leader msgid inreplyto requestid`);
