/// Any number may be written at any moment, one after the other.
model Mark

process Board as board {
  volatile mark: 0..2 = 0
  action write(next in 0..2) { mark := next }
}
terminal when True
