------------------------- MODULE MultiPaxosUnproved -------------------------
(* MultiPaxos with a broken rule is not the proved model any more. *)
EXTENDS MultiPaxosRefinement, MultiPaxosMutants, ConfigurationMutants
=============================================================================
