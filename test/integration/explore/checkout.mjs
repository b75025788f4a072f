// A checkout as ordinary code, with a bug: after a crash it charges under a new key.
import { ConstantBackoff, handleAll, retry } from "cockatiel";

export class Checkout {
  constructor(db, bank, keyOf = () => crypto.randomUUID()) {
    Object.assign(this, { db, bank, keyOf });
  }

  async pay(order) {
    if (await this.db.get(order)) return;
    const key = this.keyOf(order);
    const policy = retry(handleAll, { maxAttempts: 2, backoff: new ConstantBackoff(100) });
    await policy.execute(() => this.bank.charge(key, 5));
    await Promise.all([this.db.set(order, "paid"), this.db.set(`${order}:at`, Date.now())]);
  }
}

export class Bank {
  charges = {};

  charge(key, amount) {
    this.charges[key] ??= amount;
  }
}
