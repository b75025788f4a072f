/** Quotes arguments for command lines that the user may copy into a shell. */

/** Quotes `text` if a shell would not read it as one argument. */
export const shellQuote = (text: string): string =>
  /^[\w./=,:+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
