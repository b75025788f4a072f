/** List helpers: sums and maxima, for lists that may be too long to spread into arguments. */

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

export const maxLength = (texts: readonly string[]): number =>
  texts.reduce((most, { length }) => Math.max(most, length), 0);
