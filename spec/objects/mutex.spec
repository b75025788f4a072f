/// A lock without an owner, like the `mutex` of Knossos: any client may release it.
theory MutexObject

object Mutex {
  state locked: Bool = False
  op acquire(): Bool {
    if locked { return False }
    locked := True
    return True
  }
  op release(): Bool {
    if ¬locked { return False }
    locked := False
    return True
  }
}
