-------------------------- MODULE FiringRowsMutants --------------------------
(* Rules of FiringRows, broken one at a time by the configurations beside this file. *)
EXTENDS MCFiringRows

\* An attempt looks for the row before it has raised the guard row.
BeforeTheRaise(i) == step[i] = "claimed"

\* No attempt finds a row.
Never(f) == FALSE

\* One mark stands for the newest firing that has committed, and for all before it.
UpToTheNewest(f) == \E g \in rows : g >= f

\* A row is deleted before the cluster has taken the outcome.
AtOnce(i) == TRUE

\* An attempt goes on without a condition.
Regardless(i) == TRUE
=============================================================================
