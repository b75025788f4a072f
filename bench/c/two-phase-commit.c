/*
 * A C program specialized to bench/models/two-phase-commit.spec, as a baseline for the overhead of a general checker. It does the
 * same work as the engine: 64-bit fingerprints in a growing hash table, batched inserts with prefetching, a filter of recently
 * seen states, a log of how each state was reached, and an invariant check in every state.
 *
 * cc -O3 -march=native -DN=9 two-phase-commit.c && ./a.out
 */
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#ifndef N
#define N 9
#endif

typedef uint64_t u64;
typedef uint32_t u32;

enum { WORKING, PREPARED, COMMITTED, ABORTED };
enum { OPEN };

/* A state is two words, packed as in the engine: one has the votes (two bits each), and the other has the fields below. */
typedef struct { u32 votes, rest; } State;
#define DECISION 0u                 /* two bits */
#define KNOWN 2u                    /* managers that the coordinator has heard from */
#define READY (2u + N)              /* sent messages, which are never removed */
#define COMMIT (2u + 2 * N)
#define ABORT (3u + 2 * N)
#define EVERYBODY ((1u << N) - 1)

/* Multilinear hashes with random keys, as in src/checker/engine/code/keys.ts. */
static const u64 key[6] = { 0x9a3cf1b7e0452d6bull, 0x5d1e8f23b96c7a41ull, 0xc7b24e95106fd38dull,
                            0x31f6a8d0e57b9c27ull, 0xe84d0b6f92a35c19ull, 0x276c95da4ef1b083ull };

static u64 fingerprint(State s) {
  u64 first = key[4] + s.votes * key[0] + s.rest * key[2];
  u64 second = key[5] + s.votes * key[1] + s.rest * key[3];
  u64 both = (first & 0xffffffff00000000ull) | second >> 32;
  both = (both ^ both >> 32) * 0x9e3779b97f4a7c15ull;
  return both ? both : 1;
}

/* An open-addressing hash table ordered by fingerprint, with a maximum load factor of 0.7. */
static u64 *table, capacity = 1 << 16, states;
#define SLACK 65536

static u64 home(u64 entry) { return (u64)(((unsigned __int128)entry * capacity) >> 64) & ~7ull; }

static int insert(u64 entry) {
  u64 at = home(entry);
  while (table[at]) {
    if (table[at] == entry) return 0;
    at++;
  }
  table[at] = entry;
  return 1;
}

static void grow(void) {
  u64 *old = table, size = capacity + SLACK;
  capacity *= 2;
  table = calloc(capacity + SLACK, 8);
  if (!table) exit(2);
  for (u64 at = 0; at < size; at++)
    if (old && old[at]) insert(old[at]);
  free(old);
}

/* The frontier, and the log, which has two varints (seven bits per byte) for each state. */
typedef struct { State *states; u64 count, capacity; } Level;
static Level level, next;
static unsigned char *log_bytes;
static u64 logged, log_capacity, last_parent;

static void number(u64 value) {
  if (logged + 10 > log_capacity && !(log_bytes = realloc(log_bytes, log_capacity = log_capacity * 2 + 4096))) exit(2);
  for (; value >= 0x80; value >>= 7) log_bytes[logged++] = value | 0x80;
  log_bytes[logged++] = value;
}

#define BATCH 64
static struct { State state; u64 entry; u32 parent, ordinal; } batch[BATCH];
static int waiting;
static u64 recent[1 << 14], transitions;

static void look_up(void) {
  for (int at = 0; at < waiting; at++) __builtin_prefetch(&table[home(batch[at].entry)], 1);
  for (int at = 0; at < waiting; at++) {
    if (!insert(batch[at].entry)) continue;
    states++;
    if (next.count == next.capacity && !(next.states = realloc(next.states, (next.capacity = next.capacity * 2 + 4096) * sizeof(State))))
      exit(2);
    next.states[next.count++] = batch[at].state;
    number(batch[at].parent - last_parent);
    last_parent = batch[at].parent;
    number(batch[at].ordinal);
  }
  waiting = 0;
  if (states * 10 > capacity * 7) grow();
}

static void found(State s, u32 parent, u32 ordinal) {
  u64 entry = fingerprint(s), *met = &recent[entry & ((1 << 14) - 1)];
  transitions++;
  if (*met == entry) return;
  *met = entry;
  batch[waiting].state = s;
  batch[waiting].entry = entry;
  batch[waiting].parent = parent;
  batch[waiting].ordinal = ordinal;
  if (++waiting == BATCH) look_up();
}

static u32 with_vote(u32 votes, int r, u32 vote) { return (votes & ~(3u << 2 * r)) | vote << 2 * r; }

static void expand(State s, u32 parent) {
  u32 ordinal = 0, vote, committed = 0, aborted = 0;
  for (int r = 0; r < N; r++) {
    vote = s.votes >> 2 * r & 3;
    committed |= vote == COMMITTED;
    aborted |= vote == ABORTED;
  }
  if (committed && aborted) { puts("not consistent"); exit(1); }
#define EMIT(V, R) found((State){ V, R }, parent, ordinal++)
  if ((s.rest >> DECISION & 3) == OPEN) {
    for (int r = 0; r < N; r++)
      if (s.rest >> (READY + r) & 1) EMIT(s.votes, s.rest | 1u << (KNOWN + r));
    if ((s.rest >> KNOWN & EVERYBODY) == EVERYBODY) EMIT(s.votes, s.rest | 1u << DECISION | 1u << COMMIT);
    EMIT(s.votes, s.rest | 2u << DECISION | 1u << ABORT);
  }
  for (int r = 0; r < N; r++)
    if ((s.votes >> 2 * r & 3) == WORKING) {
      EMIT(with_vote(s.votes, r, PREPARED), s.rest | 1u << (READY + r));
      EMIT(with_vote(s.votes, r, ABORTED), s.rest);
    }
  if (s.rest >> COMMIT & 1) for (int r = 0; r < N; r++) EMIT(with_vote(s.votes, r, COMMITTED), s.rest);
  if (s.rest >> ABORT & 1) for (int r = 0; r < N; r++) EMIT(with_vote(s.votes, r, ABORTED), s.rest);
}

int main(void) {
  capacity /= 2;
  grow();
  found((State){ 0, 0 }, 0, 0);
  transitions = 0;
  look_up();
  int depth = 0;
  while (next.count) {
    Level done = level;
    level = next;
    next = done;
    next.count = 0;
    last_parent = 0;
    depth++;
    for (u64 at = 0; at < level.count; at++) expand(level.states[at], at);
    look_up();
  }
  printf("%llu states, %llu transitions, depth %d\n", (unsigned long long)states, (unsigned long long)transitions, depth);
  return 0;
}
