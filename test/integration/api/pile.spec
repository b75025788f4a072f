theory Piles
type Item
object Pile {
  state pile: Seq<Item, 500> = []
  op add(item: Item) { pile := [item] + pile }
  op take(): Item {
    require len(pile) > 0
    let first = head(pile)
    pile := tail(pile)
    return first
  }
}
