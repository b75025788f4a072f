/// Transactions as a problem: they are executed one after the other, each in one step. Whatever runs them at the same time is
/// serializable if it can't be told from this, which is what `refines SerialExecution` says of a protocol.
model SerialExecution
  cites "Day 49: 高级分布式系统语义分析", "分布式一致性安全保证: 隔离性"
  cites "Kung & Robinson, On Optimistic Methods for Concurrency Control, TODS 1981", "§3.1"

param Transactions = 2
param Objects = 2

type Object = symmetric x[1..Objects]
type Content = Present | Absent
/// An object of the database, with the number of times that it has been written.
type Version = { content: Content, number: 0..Transactions }
type Copies = Map<Object, Option<Version>>
type Writes = Map<Object, Option<Content>>

state database: Map<Object, Version> = { o: { content: Present, number: 0 } for o in Object }

process Transaction as t[1..Transactions] {
  durable done_: Bool = False
  /// What it has read, and what it has written.
  durable copies: Copies = { o: None for o in Object }
  durable writes: Writes = { o: None for o in Object }

  /// It reads some objects and writes some. It deletes only while an object is left that it has seen.
  action execute when ¬done_ {
    pick reads in subsets(Object), changes in Writes
    require (∃ o ∈ Object: changes[o] = Some(Absent))
        → ∃ o ∈ Object: changes[o] = Some(Present) ∨ (changes[o] = None ∧ o ∈ reads ∧ database[o].content = Present)
    copies := { o: if o ∈ reads then Some(database[o]) else None for o in Object }
    writes := changes
    for o in Object where changes[o] ≠ None {
      database[o] := { content: changes[o].value, number: database[o].number + 1 }
    }
    done_ := True
  }
}

/// What each transaction sees to by itself stays true when they follow each other.
invariant OneIsThere: ∃ o ∈ Object: database[o].content = Present

reachable OneReadsWhatAnotherWrote: ∃ t ∈ Transaction, o ∈ Object: t.copies[o] ≠ None ∧ t.copies[o].value.number > 0
reachable OneIsDeleted: ∃ t ∈ Transaction, o ∈ Object: t.writes[o] = Some(Absent) ∧ database[o].content = Absent
terminal when ∀ t ∈ Transaction: t.done_

check default { } expect holds
