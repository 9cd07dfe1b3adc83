---------------------------- MODULE OneLogMutants ----------------------------
(* Rules of OneLog, broken one at a time by the lines of mutants.txt. *)
EXTENDS OneLogProof

\* A row may commit after one with a higher number.
NumbersOfASequence(k) == k \notin committed

\* A row is appended whatever its writer had applied.
AppendAfterALostRow(seen) == TRUE

\* A replica reads on although the log has lost its last row.
ReadByNumber(r) == TRUE

\* Positions are the database's time alone.
TimeAlone(p) == TRUE

\* Positions count the commands, and ignore the database's time.
CountThePositions(p) == TRUE

\* The database's clock may be behind after a failover.
ClockBehind(p, lost) == TRUE

\* A replica ends a session without waiting.
ExpireAtOnce(r) == TRUE

\* No expiry is void.
ExpireDespiteRenewal(seen) == FALSE

\* A replica that loads a snapshot goes on counting.
CountOnAfterLoad(r) == since[r]
=============================================================================
