------------------------------ MODULE MCDueWork ------------------------------
(* DueWork as it is. Each configuration has a few kinds of faults. *)
EXTENDS DueWork
=============================================================================
