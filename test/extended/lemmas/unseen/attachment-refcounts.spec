// Posts share stored attachments, and a sweeper deletes those with no references.
// A published post never points to a missing file, even if the sweeper restarts.
model AttachmentRefcounts
param Posts = 2
param Files = 1
assume Posts >= 1 and Files >= 1
type File = 1..Files
state refs: Map<File, 0..Posts> = { f: 0 for f in File }
state stored: Map<File, Bool> = { f: False for f in File }
state deleting: Map<File, Bool> = { f: False for f in File }

process Post as post[1..Posts] {
  durable file: File = 1
  durable visible: Bool = False
  task life {
    step attach {
      pick f in File where not deleting[f]
      file := f
      refs[f] += 1
    }
    step upload { stored[file] := True }
    step publish { visible := True }
    step hide { visible := False }
    step detach { refs[file] -= 1; goto attach }
  }
}

process Sweeper as sweeper {
  volatile target: File = 1
  task sweep {
    step mark {
      pick f in File where refs[f] = 0
      target := f
      deleting[f] := True
    }
    step erase { stored[target] := False }
    step unmark { deleting[target] := False; goto mark }
  }
}
fault restart { of: Sweeper, total: 1 }

invariant NoBrokenLink: forall p in Post: p.visible => stored[p.file]
