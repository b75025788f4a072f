-- The model of ../models/two-phase-commit.spec for Rumur: one rule for each action, and one boolean for each sent message.
-- The benchmark declares the constant N, the number of managers.

type
  Manager: scalarset(N);
  Vote: enum { Working, Prepared, Committed, Aborted };
  Decision: enum { Open, Commit, Abort };

var
  vote: array [Manager] of Vote;
  prepared: array [Manager] of boolean;
  readySent: array [Manager] of boolean;
  -- The coordinator broadcasts its decision when it makes it, so this also stands for those messages.
  decision: Decision;

startstate begin
  for m: Manager do vote[m] := Working; prepared[m] := false; readySent[m] := false; end;
  decision := Open;
end;

rule "commit" decision = Open & forall m: Manager do prepared[m] end ==> begin decision := Commit; end;
rule "abort" decision = Open ==> begin decision := Abort; end;

ruleset m: Manager do
  rule "receive Ready" decision = Open & readySent[m] ==> begin prepared[m] := true; end;
  rule "prepare" vote[m] = Working ==> begin vote[m] := Prepared; readySent[m] := true; end;
  rule "choose to abort" vote[m] = Working ==> begin vote[m] := Aborted; end;
  rule "receive Commit" decision = Commit ==> begin vote[m] := Committed; end;
  rule "receive Abort" decision = Abort ==> begin vote[m] := Aborted; end;
end;

invariant "Consistent"
  !(exists m: Manager do vote[m] = Committed end & exists m: Manager do vote[m] = Aborted end);
