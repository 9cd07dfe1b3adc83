---------------------------- MODULE NamesMutants ----------------------------
(* Rules of Names, broken one at a time by the configurations beside this file. *)
EXTENDS MCNames

\* One session that agrees, or does not use the name, is enough.
OneAgrees(s, v) == \E other \in Session \ {s} : uses[other] \in {v, None}

\* The session keeps the value that it had.
Kept(s) == uses[s]
=============================================================================
