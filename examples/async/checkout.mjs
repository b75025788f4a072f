// A checkout that retries a card charge with cockatiel. It is ordinary code, and knows nothing of Lockstep.
import { ConstantBackoff, handleAll, retry } from "cockatiel";

const retries = retry(handleAll, { maxAttempts: 2, backoff: new ConstantBackoff(100) });

export class Checkout {
  /** `keyOf` returns the idempotency key of an order's charge. */
  constructor(db, bank, keyOf = () => crypto.randomUUID()) {
    this.db = db;
    this.bank = bank;
    this.keyOf = keyOf;
  }

  async pay(order) {
    if (await this.db.get(order)) return;
    const key = this.keyOf(order);
    await retries.execute(() => this.bank.charge(key, 5));
    await Promise.all([this.db.set(order, "paid"), this.db.set(`${order}:at`, Date.now())]);
  }
}
