----------------------------- MODULE MCSharedLog -----------------------------
(* SharedLog, with replicas that are alike. *)
EXTENDS SharedLog, TLC

\* Replicas may change places.
Alike == Permutations(Replica)
=============================================================================
