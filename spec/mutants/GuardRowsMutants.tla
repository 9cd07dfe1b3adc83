-------------------------- MODULE GuardRowsMutants --------------------------
(* Rules of GuardRows, broken one at a time by the configurations beside this file. *)
EXTENDS MCGuardRows

\* The check passes unless the row has a larger token.
NoneLarger(c) == row.token <= TokenOf[c]

\* The check compares only the token.
SameToken(c) == row.token = TokenOf[c]

\* The check does not lock the row, or a sweep does not compare its token.
Always == TRUE

\* A commit is durable without the raise before it.
AsBefore == synced

\* Any call creates a missing row.
Anyone(c) == TRUE

\* The floor alone decides.
AboveTheFloor(c) == TokenOf[c] > floor

\* A confirmation outlasts a change of the floor.
ForGood == confirmed
=============================================================================
