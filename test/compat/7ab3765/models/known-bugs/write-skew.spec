use "../optimistic-transactions.spec"

/// Optimistic transactions (`optimistic-transactions.spec`) that are validated as snapshot isolation does it: the first committer
/// wins, which compares what transactions write, and not what they have read. Lost updates are found, but write skew is not,
/// phenomenon A5B of Berenson and others (SIGMOD 1995): both doctors see the other one on call, and both leave.
model WriteSkew from OptimisticTransactions
  cites "Berenson, Bernstein, Gray, Melton, O'Neil & O'Neil, A Critique of ANSI SQL Isolation Levels, SIGMOD 1995", "§4.2, A5B write skew"

process Transaction {
  /// The bug: transactions that finished while this one was reading, or are still writing, have not written what it writes.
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
/// Lost updates are found.
check oneObject { Objects = 1 } checks Consistency expect holds
