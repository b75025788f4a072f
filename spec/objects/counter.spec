/// An integer counter.
theory CounterObject
type Count = Int

object Counter {
  state total: Count = 0
  op read(): Count { return total }
  op add(amount: Count) { total += amount }
  op addAndGet(amount: Count): Count { total += amount; return total }
}
