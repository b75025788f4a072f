/** A module that a node tries to import. */
export const value = 1;
