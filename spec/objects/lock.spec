/// A lock with an owner. `acquire` returns False if the lock is held, and `release` returns False if the caller is not the holder.
theory LockObject
type Client

object Lock {
  state holder: Option<Client> = None
  op acquire(client: Client): Bool {
    if holder ≠ None { return False }
    holder := Some(client)
    return True
  }
  op release(client: Client): Bool {
    if holder ≠ Some(client) { return False }
    holder := None
    return True
  }
}
