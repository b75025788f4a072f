// The names of the model Raft (models/raft.spec), for code. Written by `check types`: do not edit.
import type { Model, OneOrMany } from "lockstep";

export interface Server<Value = unknown> {
  readonly name: `s${number}`;
  readonly state: {
    readonly currentTerm: number;
    readonly votedFor?: Server["name"] | null;
    readonly log: readonly { readonly term: number; readonly value: Value }[];
    readonly role: "Follower" | "Candidate" | "Leader";
    readonly commitIndex: number;
    readonly lastApplied: number;
    readonly votesGranted: readonly Server["name"][];
    readonly nextIndex: { readonly [key in Server["name"]]?: number };
    readonly matchIndex: { readonly [key in Server["name"]]?: number };
  };
  readonly disk: Pick<Server<Value>["state"], "currentTerm" | "votedFor" | "log">;
  readonly inputs:
    | {
        readonly type: "RequestVote";
        readonly from: Server["name"];
        readonly term: number;
        readonly lastLogIndex: number;
        readonly lastLogTerm: number;
      }
    | {
        readonly type: "RequestVoteResponse";
        readonly from: Server["name"];
        readonly term: number;
        readonly voteGranted: boolean;
      }
    | {
        readonly type: "AppendEntries";
        readonly from: Server["name"];
        readonly term: number;
        readonly prevLogIndex: number;
        readonly prevLogTerm: number;
        readonly entries: readonly { readonly term: number; readonly value: Value }[];
        readonly leaderCommit: number;
      }
    | {
        readonly type: "AppendEntriesResponse";
        readonly from: Server["name"];
        readonly term: number;
        readonly success: boolean;
        readonly matchIndex: number;
      }
    | { readonly type: "timeout" | "apply"; readonly from: string }
    | { readonly type: "requestVote"; readonly from: string; readonly peer: Server["name"] }
    | { readonly type: "clientRequest"; readonly from: string; readonly value: Value }
    | { readonly type: "appendEntries"; readonly from: string; readonly follower: Server["name"] };
  readonly sends:
    | {
        readonly type: "RequestVote";
        readonly to: OneOrMany<Server["name"]>;
        readonly term: number;
        readonly lastLogIndex: number;
        readonly lastLogTerm: number;
      }
    | {
        readonly type: "RequestVoteResponse";
        readonly to: OneOrMany<Server["name"]>;
        readonly term: number;
        readonly voteGranted: boolean;
      }
    | {
        readonly type: "AppendEntries";
        readonly to: OneOrMany<Server["name"]>;
        readonly term: number;
        readonly prevLogIndex: number;
        readonly prevLogTerm: number;
        readonly entries: readonly { readonly term: number; readonly value: Value }[];
        readonly leaderCommit: number;
      }
    | {
        readonly type: "AppendEntriesResponse";
        readonly to: OneOrMany<Server["name"]>;
        readonly term: number;
        readonly success: boolean;
        readonly matchIndex: number;
      };
  readonly actions:
    | "timeout"
    | "requestVote"
    | "on RequestVote"
    | "on RequestVoteResponse"
    | "clientRequest"
    | "appendEntries"
    | "on AppendEntries"
    | "on AppendEntriesResponse"
    | "apply";
  readonly nodes: { readonly Server: readonly Server["name"][] };
}

/** For `lockstep(Raft, { … })`, and as the `model` of a protocol. */
export const Raft: Model<{ Server: Server<never> }> = { file: "models/raft.spec" };
