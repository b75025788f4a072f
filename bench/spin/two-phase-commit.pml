/* The model of ../models/two-phase-commit.spec for SPIN: one d_step for each action, and all state in global variables.
   Each sent message is one bit. Compile with -DN=8 or 9. Consistency is asserted by the steps that could violate it. */
#ifndef N
#define N 8
#endif
byte vote[N]; byte decision;      /* 0 Working, 1 Prepared, 2 Committed, 3 Aborted; 0 Open, 1 Committed, 2 Aborted */
short prepared, ready, commits, aborts;
#define ALL ((1 << N) - 1)
#define BIT(i) (1 << (i))
#define NONE(v) (vote[0] != v && vote[1] != v && vote[2] != v && vote[3] != v && vote[4] != v && vote[5] != v \
  && vote[6] != v && vote[7] != v && vote[N - 1] != v)
#define MANAGER(i) \
  :: d_step { vote[i] == 0 -> vote[i] = 1; ready = ready | BIT(i) } \
  :: d_step { vote[i] == 0 -> vote[i] = 3; assert(NONE(2)) } \
  :: d_step { (commits & BIT(i)) -> vote[i] = 2; assert(NONE(3)) } \
  :: d_step { (aborts & BIT(i)) -> vote[i] = 3; assert(NONE(2)) } \
  :: d_step { decision == 0 && (ready & BIT(i)) -> prepared = prepared | BIT(i) }

active proctype system() {
  do
  :: d_step { decision == 0 && prepared == ALL -> decision = 1; commits = ALL }
  :: d_step { decision == 0 -> decision = 2; aborts = ALL }
  MANAGER(0) MANAGER(1) MANAGER(2) MANAGER(3) MANAGER(4) MANAGER(5) MANAGER(6) MANAGER(7)
#if N > 8
  MANAGER(8)
#endif
  od
}
