------------------------- MODULE PartitionsMutants -------------------------
(* Rules of Partitions, broken one at a time by the configurations beside this file. *)
EXTENDS MCPartitions

\* The owner does not wait for its call.
AtOnce(i, k) == TRUE

\* Every member is taken to know every key.
AnyMember(i) == Members

\* Only free keys are taken.
Never(from, to) == FALSE

\* A difference of one is reason enough.
ForOne(from, to) == Load(from) > Load(to)
=============================================================================
