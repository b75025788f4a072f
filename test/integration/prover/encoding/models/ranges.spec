// Ranges that are empty at some sizes, and locals whose types are inferred.
model Ranges
param N = 3
param K = 1
define Mid = 2..N - 1
state x: 0..N = 0
state s: Set<0..N> = {}
state q: Seq<Option<0..K>, K> = []
type Nonce = symmetric nonce[1..K]
state drawn: Option<Nonce> = None
action draw { pick n in fresh(Nonce); drawn := Some(n) }
action a(i in Mid) { x := i }
action b { s := (K..N - 2) ∪ { i for i in Mid } }
action c { for i in 3..N { x := i } }
action d { q := [None] }
action e { var t = []; for i in 1..K { t := t + [Some(i)] }; q := t }
action f { var m = { i: 0 for i in 0..K }; m[1] := N; x := m[K] }
action g { pick t in { (i, j) for i in 0..K, j in i..N }; x := t.1 - t.0 }
invariant Draws: enabled(draw)
invariant A: len(Mid) + count(i in 2..N - 1, j in 3..N) = x
invariant B: ∀ i ∈ N..3: i ∈ s
invariant C: isQuorum(s, Mid) ∨ q = [None]
invariant D: [i for i in N..3] = [3] ∨ len({ i: x for i in 0..N }) = 3
invariant E: sum(Mid) = max(s ∪ {0})
