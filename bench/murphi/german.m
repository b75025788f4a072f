-- The model of ../models/german.spec for Rumur, with one rule for each action.
-- The benchmark declares the constant N, the number of caches.

type
  Cache: scalarset(N);
  Access: enum { None, Read, Write };

var
  line: array [Cache] of enum { Invalid, Shared, Exclusive };
  request: array [Cache] of Access;
  order: array [Cache] of enum { Empty, Invalidate, GrantRead, GrantWrite };
  acknowledged: array [Cache] of boolean;
  serving: Access;
  client: Cache;
  holders: array [Cache] of boolean;
  toInvalidate: array [Cache] of boolean;
  isOwned: boolean;

ruleset first: Cache do
  startstate begin
    for c: Cache do
      line[c] := Invalid; request[c] := None; order[c] := Empty; acknowledged[c] := false;
      holders[c] := false; toInvalidate[c] := false;
    end;
    serving := None; client := first; isOwned := false;
  end;
end;

ruleset c: Cache do
  rule "ask to read" request[c] = None & line[c] = Invalid ==> begin request[c] := Read; end;
  rule "ask to write" request[c] = None & line[c] != Exclusive ==> begin request[c] := Write; end;
  rule "drop" order[c] = Invalidate & !acknowledged[c] ==> begin
    order[c] := Empty; line[c] := Invalid; acknowledged[c] := true;
  end;
  rule "share" order[c] = GrantRead ==> begin order[c] := Empty; line[c] := Shared; end;
  rule "own" order[c] = GrantWrite ==> begin order[c] := Empty; line[c] := Exclusive; end;

  rule "serve" serving = None & request[c] != None ==> begin
    serving := request[c]; client := c; request[c] := None; toInvalidate := holders;
  end;
  rule "invalidate" toInvalidate[c] & order[c] = Empty & (serving = Write | (serving = Read & isOwned)) ==> begin
    order[c] := Invalidate; toInvalidate[c] := false;
  end;
  rule "collect" acknowledged[c] & serving != None ==> begin
    acknowledged[c] := false; holders[c] := false; isOwned := false;
  end;
end;

rule "grant read" serving = Read & order[client] = Empty & !isOwned ==> begin
  order[client] := GrantRead; holders[client] := true; serving := None;
end;
rule "grant write" serving = Write & order[client] = Empty & !isOwned & forall c: Cache do !holders[c] end ==> begin
  order[client] := GrantWrite; holders[client] := true; isOwned := true; serving := None;
end;

invariant "Coherent"
  forall a: Cache do line[a] = Exclusive -> forall b: Cache do a = b | line[b] = Invalid end end;
