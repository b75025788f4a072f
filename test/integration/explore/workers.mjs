/** A job table with leases, and workers that poll it. */
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** One job, which is due after `delay` ms. A claim lasts `lease` ms, and returns a token that grows. */
export const queueOf = ({ delay = 0, lease }) => ({
  delay,
  lease,
  token: 0,
  expires: 0,
  isDone: false,
  claim() {
    if (this.isDone || Date.now() < Math.max(this.expires, Date.UTC(2030, 0, 1) + this.delay)) return 0;
    this.expires = Date.now() + this.lease;
    return ++this.token;
  },
  renew(token) {
    if (token === this.token) this.expires = Date.now() + this.lease;
    return token === this.token;
  },
  finish() {
    this.isDone = true;
  },
});

export const bank = {
  charges: 0,
  isPaid: false,
  highest: 0,
  wasPaid() {
    return this.isPaid;
  },
  markPaid() {
    this.isPaid = true;
  },
  charge() {
    this.charges++;
  },
  chargeOnce() {
    this.charges = 1;
  },
  fence(token) {
    this.highest = Math.max(this.highest, token);
    return this.charges;
  },
  chargeFenced(token) {
    if (token >= this.highest) this.charges++;
  },
};

export const handlers = {
  async checksFirst(bank) {
    if (await bank.wasPaid()) return;
    await bank.charge();
    await bank.markPaid();
  },
  async marksFirst(bank) {
    if (await bank.wasPaid()) return;
    await bank.markPaid();
    await bank.charge();
  },
  idempotent: (bank) => bank.chargeOnce(),
  async fenced(bank, token) {
    if ((await bank.fence(token)) === 0) await bank.chargeFenced(token);
  },
};

/** The handler takes `work` ms, during which a timer renews the lease each `heartbeat` ms. An error ends the round. */
export const workerOf =
  ({ handler, period = 1000, work = 0, heartbeat }) =>
  async ({ queue, bank }) => {
    for (; ; await sleep(period)) {
      const token = await queue.claim().catch(() => 0);
      if (!token) continue;
      const timer = heartbeat && setInterval(() => queue.renew(token).catch(() => {}), heartbeat);
      if (work) await sleep(work);
      await handlers[handler](bank, token)
        .then(() => queue.finish())
        .catch(() => {});
      clearInterval(timer);
    }
  };
