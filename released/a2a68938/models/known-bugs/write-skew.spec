use "../optimistic-transactions.spec"

/// Optimistic transactions (`optimistic-transactions.spec`) with the first-committer-wins validation of snapshot
/// isolation, which compares write sets and ignores read sets. This prevents lost updates but allows write skew,
/// phenomenon A5B of Berenson et al. (SIGMOD 1995): two doctors each see that the other is on call, and both go off call.
model WriteSkew from OptimisticTransactions
  cites "Berenson, Bernstein, Gray, Melton, O'Neil & O'Neil, A Critique of ANSI SQL Isolation Levels, SIGMOD 1995", "§4.2, A5B write skew"

process Transaction {
  /// The bug: validation compares only this transaction's write set, not its read set, with the writes of concurrent transactions.
  replace define isValid =
    (∀ t ∈ Transaction: startNumber < t.number ∧ t.number ≤ finishNumber → writeSetOf(t) ∩ writeSet = {})
    ∧ (∀ t ∈ finishActive: writeSetOf(t) ∩ writeSet = {})
}

/// A5B: r1[x] r1[y] r2[x] r2[y] w1[y] w2[x], and both commit.
run doctorsOnCall {
  t1.begin; t2.begin
  t1.read(x1); t1.read(x2)
  t2.read(x1); t2.read(x2)
  t1.deleteIfAnother(x1, x2)
  t2.deleteIfAnother(x2, x1)
  t1.end; t1.validate; t1.writeBack(x1); t1.commit
  t2.end; t2.validate; t2.writeBack(x2); t2.commit
  expect ∀ o ∈ Object: database[o].content = Absent
}

check default { } expect violates Consistency
check isolation { } expect violates Isolation
/// Lost updates are still prevented.
check oneObject { Objects = 1 } checks Consistency expect holds
