/// A lock whose lease may expire at any time, so `acquire` always succeeds. The fencing token protects the resource.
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
