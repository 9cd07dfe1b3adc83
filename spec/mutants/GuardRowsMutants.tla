-------------------------- MODULE GuardRowsMutants --------------------------
(* Rules of GuardRows, broken one at a time by the configurations beside this file. *)
EXTENDS MCGuardRows

\* The check passes unless the row has a larger token.
NoneLarger(c) == row.token <= TokenOf[c]

\* The check compares only the token.
SameToken(c) == row.token = TokenOf[c]

\* The check does not lock the row.
Always == TRUE

\* A commit is durable without the raise before it.
AsBefore == synced
=============================================================================
