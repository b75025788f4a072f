use "../optimistic-transactions.spec"

/// Optimistic transactions (`optimistic-transactions.spec`) that are not validated: an update is lost, which Berenson and others
/// (SIGMOD 1995, §4.1) call phenomenon P4. Both transactions read the same version of an object and write it; the one that
/// comes second overwrites what the first one wrote, without having seen it.
model LostUpdate from OptimisticTransactions
  cites "Berenson, Bernstein, Gray, Melton, O'Neil & O'Neil, A Critique of ANSI SQL Isolation Levels, SIGMOD 1995", "P4, lost update"

process Transaction {
  /// The bug: every transaction is taken to be valid.
  replace action validate when phase = Validating { phase := Writing }
}

/// r1[x] r2[x] w2[x] w1[x]: a version is overwritten by who has read an older one.
invariant NoLostUpdate cites "Berenson, Bernstein, Gray, Melton, O'Neil & O'Neil, A Critique of ANSI SQL Isolation Levels, SIGMOD 1995", "P4": ∀ t ∈ committed, o ∈ Object:
  t.wrote[o] > 0 ∧ t.copies[o] ≠ None → t.wrote[o] = t.copies[o].value.number + 1

check default { Objects = 1 } expect violates NoLostUpdate
/// And so it is not serializable.
check isolation { Objects = 1 } expect violates Isolation
