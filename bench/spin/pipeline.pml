/* bench/models/pipeline.spec in Promela, with N stages. The sink's assertion implies the invariant. */
#define RECORDS 6
chan link[N + 1] = [2] of { byte };
proctype Source(chan to) {
  byte produced;
  xs to;
  do
  :: produced < RECORDS -> produced++; to!produced
  :: else -> break
  od
}
proctype Stage(chan from, to) {
  byte held;
  xr from; xs to;
end:
  do
  :: from?held -> to!held; held = 0
  od
}
proctype Sink(chan from) {
  byte held, stored;
  xr from;
  do
  :: stored < RECORDS -> from?held; assert(held == stored + 1); stored++; held = 0
  :: else -> break
  od
}
init {
  byte i;
  atomic { run Source(link[0]); for (i : 1 .. N) { run Stage(link[i - 1], link[i]) }; run Sink(link[N]) }
}
