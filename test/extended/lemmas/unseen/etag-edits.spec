// Editors load a page, edit it and save it with If-Match; a conflict starts over.
// An edit that was reported as saved is never overwritten.
model EtagEdits
param Editors = 2
assume Editors >= 1
type Version = 0..Editors
message Get from Editor to Api
message Page { etag: Version, body: Set<Editor, Editors> } from Api to Editor
message Put { etag: Version, body: Set<Editor, Editors> } from Editor to Api
message Result { ok: Bool } from Api to Editor
network unordered capacity Editors

process Api as api {
  durable version: Version = 0
  durable content: Set<Editor, Editors> = {}
  on Get { reply Page { etag: version, body: content } }
  on Put {
    if msg.etag = version {
      content := msg.body
      version += 1
      reply Result { ok: True }
    } else {
      reply Result { ok: False }
    }
  }
}

process Editor as editor[1..Editors] {
  durable phase: Idle | Editing | Saved = Idle
  action open when phase = Idle {
    phase := Editing
    send Get to api
  }
  on Page { reply Put { etag: msg.etag, body: msg.body union {self} } }
  on Result { phase := if msg.ok then Saved else Idle }
}

invariant NoLostEdit: forall e in Editor: e.phase = Saved => e in api.content
terminal when forall e in Editor: e.phase = Saved
