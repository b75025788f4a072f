/// Uploads reserve space in a quota. An upload keeps its size after it has ended.
model Quota
param Uploaders = 2
state used: 0..1000 = 0
process Uploader as u[1..Uploaders] {
  durable size: 0..300 = 0
  task upload {
    step select { pick n in {100, 200, 300}; size := n }
    step reserve when used + size ≤ 500 { used += size }
    step store { }
    step free { used -= size; goto select }
  }
}
invariant WithinQuota: sum(u.size for u in Uploader where u at store) ≤ 500
