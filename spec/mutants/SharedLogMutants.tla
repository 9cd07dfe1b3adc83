-------------------------- MODULE SharedLogMutants --------------------------
(* Rules of SharedLog, broken one at a time by the configurations beside this file. *)
EXTENDS MCSharedLog

\* A sequence gives the numbers, so a row may commit after one with a higher number.
Anywhere(row) == {Prefix(log, n) \o <<row>> \o SubSeq(log, n + 1, Len(log)) : n \in row.seen .. Len(log)}

\* A row is appended whatever its writer had applied.
Always(row) == TRUE

\* A replica applies its own row as soon as that has committed.
AtOnce(r, row) == Append(applied[r], row)

\* A replica looks only for the number of its last row.
ByNumber(r) == Len(applied[r]) \in first .. Len(log)

\* Positions count the commands.
Counted(row, before) == before + 1

\* No expiry is void.
Never(row, state) == FALSE
=============================================================================
