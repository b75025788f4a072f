#!/bin/sh
# Builds ./etcd-node next to this script, from Debian's golang-etcd-server-dev and Lockstep's Go library.
# Packages in $GOPATH take precedence, so a changed copy of the library can go in $GOPATH/src/go.etcd.io/etcd/raft.
set -eu
cd "$(dirname "$0")"
if [ ! -d /usr/share/gocode/src/go.etcd.io/etcd/raft ] || ! command -v go >/dev/null; then
  echo "Go or etcd's source is missing. Install them: apt-get install golang-go golang-etcd-server-dev" >&2
  exit 1
fi
library=$(node -p 'path.join(require.resolve("lockstep/package.json"), "../adapters/go")')
workspace=$(mktemp -d)
trap 'rm -rf "$workspace"' EXIT
mkdir "$workspace/src"
cp -R "$library" "$workspace/src/lockstep"
GO111MODULE=off GOFLAGS= GOPATH="${GOPATH:+$GOPATH:}$workspace:/usr/share/gocode" go build -o etcd-node .
