---------------------------- MODULE MCFiringRows ----------------------------
(* FiringRows, with sessions that are alike. *)
EXTENDS FiringRows, TLC

\* Sessions may change places.
Alike == Permutations(Session)
=============================================================================
