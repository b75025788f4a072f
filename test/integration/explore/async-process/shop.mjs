/** Services that read the disk before they act on a request. */
const empty = { paid: [], shipped: [] };

const shop = (changesOf) => ({
  start: ({ disk }) => ({ disk, isBusy: false }),
  async receive(service, { type, id }) {
    if (service.isBusy || id !== 1) return;
    service.isBusy = true;
    const old = (await service.disk.get("shop")) ?? empty;
    await service.disk.put("shop", { ...old, ...changesOf(type, old) });
    service.isBusy = false;
  },
  shows: (_service, disk) => disk.shop ?? empty,
});

export const correct = shop((type, { paid }) => (type === "pay" ? { paid: [1] } : { shipped: paid }));
export const shipsUnpaid = shop((type) => (type === "pay" ? { paid: [1] } : { paid: [1], shipped: [1] }));
export const shipsOnPayment = shop((type) => type === "pay" && { paid: [1], shipped: [1] });
export const paysAnother = shop((type) => type === "pay" && { paid: [2] });
