---------------------------- MODULE MCKeyFirings ----------------------------
(* One key, with three owners and three firings. *)
EXTENDS KeyFirings
=============================================================================
