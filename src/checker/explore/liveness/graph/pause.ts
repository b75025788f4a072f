/** Work that takes long lets its caller have a word: it is called now and then, and the work ends when it says so. */
export type Pause = () => Promise<boolean>;
