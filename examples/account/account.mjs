/** The system under test. It knows nothing of Lockstep, and its state is private. */
export class Account {
  #password;
  #limit;
  #misses = 0;

  constructor(password, limit) {
    this.#password = password;
    this.#limit = limit;
  }

  get isLocked() {
    return this.#misses >= this.#limit;
  }

  async login(password) {
    // To see a failure, remove the next line, or let it answer "Welcome".
    if (this.isLocked) return "Locked";
    const isCorrect = password === this.#password;
    this.#misses = isCorrect ? 0 : this.#misses + 1;
    return isCorrect ? "Welcome" : "Denied";
  }

  async unlock() {
    if (this.isLocked) this.#misses = 0;
  }
}
