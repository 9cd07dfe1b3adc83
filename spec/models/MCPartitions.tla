---------------------------- MODULE MCPartitions ----------------------------
(* Three instances and two keys, of which an instance may lack the second. *)
EXTENDS Partitions, TLC

CONSTANTS k1, k2

Known == {{k1}, {k1, k2}}

Alike == Permutations(Instance)
=============================================================================
