---------------------------- MODULE LocksUnproved ----------------------------
(* Locks with a broken rule is not the proved model any more. *)
EXTENDS LocksRefinement, LocksMutants
=============================================================================
