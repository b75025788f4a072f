/* The model of ../models/lamport-mutex.spec for SPIN: three processes, a channel for each ordered pair, and one d_step for each
   action. Compile with -DMAX=7. */
#ifndef MAX
#define MAX 7
#endif
mtype = { request, acknowledge, release };
chan link[6] = [3] of { mtype, byte };
byte inside;                      /* the number of processes in the critical section */
hidden byte stamp;

/* Each process has the peers 0 and 1, in ring order. */
#define PEER(k) ((_pid + 1 + k) % 3)
#define TO(k) link[2 * _pid + k]
#define FROM(k) link[2 * PEER(k) + 1 - k]
#define BEATS(k) (requests[k] == 0 || own < requests[k] || (own == requests[k] && _pid < PEER(k)))
#define RECEIVE(k) \
  :: d_step { clock < MAX && FROM(k)?[request, _] && !FROM(k)?[request, MAX] -> FROM(k)?request, stamp; \
       requests[k] = stamp; clock = (stamp > clock -> stamp : clock) + 1; TO(k)!acknowledge, 0 } \
  :: d_step { FROM(k)?acknowledge, _ -> acknowledged = acknowledged | (1 << k) } \
  :: d_step { FROM(k)?release, _ -> requests[k] = 0 }

active [3] proctype process() {
  byte clock = 1, own, requests[2], acknowledged;
  bit critical;
end:
  do
  :: d_step { own == 0 -> own = clock; acknowledged = 0; TO(0)!request, clock; TO(1)!request, clock }
  :: d_step { !critical && acknowledged == 3 && BEATS(0) && BEATS(1) -> critical = 1; inside++; assert(inside == 1) }
  :: d_step { critical -> critical = 0; inside--; own = 0; acknowledged = 0; TO(0)!release, 0; TO(1)!release, 0 }
  RECEIVE(0)
  RECEIVE(1)
  od
}
