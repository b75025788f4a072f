/// A lease may end at any time, so the lock can always be had. What protects the resource is the fencing token.
theory LeasedLockObject
type Token = Int

object LeasedLock {
  state newest: Token = 0
  state fence: Token = 0
  op acquire(): Token { newest += 1; return newest }
  op write(token: Token): Bool {
    if token < fence { return False }
    fence := token
    return True
  }
}
