/** The releases that have a folder in `fixtures`, from oldest to newest. */
export const releases: readonly string[] = [
  "0f38c42",
  "7ab3765",
  "e7064343",
  "587ab68e",
  "39a60717",
  "fca27e01",
  "9312cc89",
  "a7a83108",
  "a2a68938",
  "e171ace1c",
];

export const newestRelease = releases.at(-1)!;
