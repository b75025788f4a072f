export function onKnock(host: { opened: number }, log: any): void {
  host.opened += 1;
  log.persist({ opened: host.opened });
  log.trace("on Knock");
  log.send("come in");
}
export function knock(guest: { knocked: boolean }, log: any): void {
  guest.knocked = true;
  log.trace("knock");
  log.send("knock");
}
