-------------------------- MODULE SharedLogUnproved --------------------------
(* SharedLog with a broken rule is not the proved model any more. *)
EXTENDS SharedLogRefinement, SharedLogMutants
=============================================================================
