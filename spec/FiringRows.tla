----------------------------- MODULE FiringRows -----------------------------
(***************************************************************************)
(* A firing commits once: the runs of Runs, whose work is one transaction  *)
(* in the application's database. RowsSpec is that of a fenced job.        *)
(*                                                                         *)
(* A runner may halt between its commit and its report, and then the run   *)
(* is abandoned although its work is done. So the transaction also writes  *)
(* a row for its firing. Each attempt first raises the guard row to its    *)
(* token, so that no earlier attempt can commit any more, and then looks   *)
(* for the row. If that is there, it reports success without working.      *)
(*                                                                         *)
(* The row is deleted when the cluster has taken the success, since then   *)
(* only force repeats the firing, and that counts as another one here.     *)
(* Each firing has its own row: an abandoned firing may be repeated after  *)
(* a newer one has committed.                                              *)
(*                                                                         *)
(* InsertsSpec is that of a job without a guard row. Its transaction first *)
(* inserts the firing's row, and so waits for another that has done so. A  *)
(* duplicate key means that the work is done. Then the runner checks its   *)
(* lease: the row may be missing because a later attempt has succeeded and *)
(* deleted it. A lease that is valid for its runner is live in the cluster *)
(* (GIVES_UP_FIRST of Sessions).                                           *)
(*                                                                         *)
(* A runner may pause or halt between any two of its steps. Outside that   *)
(* check, it takes no notice of the end of its session.                    *)
(***************************************************************************)
EXTENDS Runs

VARIABLES guard,    \* the token in the guard row
          rows,     \* the firings that have a row
          step,     \* step[i]: what the runner of claims[i] has done last
          committed \* the claims whose transactions have committed

database == <<guard, rows, step, committed>>

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* An attempt looks for the row when it has raised the guard row.
MayLook(i) == step[i] = "raised"

\* An attempt finds its work done if its own firing has a row.
IsDone(f) == f \in rows

\* A row is deleted when the cluster has taken the outcome of this claim.
MayDelete(i) == \E k \in 1 .. Len(finished) : finished[k].token = claims[i].token

\* The guard row lets a transaction commit if it has no larger token.
Passes(i) == claims[i].token >= guard

\* An insert waits while another transaction has inserted the same row and has not ended.
MayInsert(i) ==
  \A j \in 1 .. Len(claims) : claims[j].firing = claims[i].firing => step[j] \notin {"inserted", "working"}

\* After its insert, a runner works if its lease is valid.
MayWork(i) == Live(claims[i])

-----------------------------------------------------------------------------

RowsInit == Init /\ guard = 0 /\ rows = {} /\ step = << >> /\ committed = {}

Reach(i, next) == step' = [step EXCEPT ![i] = next]

\* A runner stores its token, in a transaction of its own.
Raise(i) ==
  /\ step[i] = "claimed"
  /\ Passes(i)
  /\ guard' = Max(guard, claims[i].token)
  /\ Reach(i, "raised")
  /\ UNCHANGED <<vars, rows, committed>>

\* Its transaction begins, and looks for the row.
Look(i) ==
  /\ MayLook(i)
  /\ Reach(i, IF IsDone(claims[i].firing) THEN "done" ELSE "working")
  /\ UNCHANGED <<vars, guard, rows, committed>>

\* Its transaction checks the guard row, writes the row, and commits: all or nothing.
Commit(i) ==
  /\ step[i] = "working"
  /\ Passes(i)
  /\ guard' = Max(guard, claims[i].token)
  /\ rows' = rows \cup {claims[i].firing}
  /\ committed' = committed \cup {i}
  /\ Reach(i, "done")
  /\ UNCHANGED vars

\* It reports success.
Report(i) == step[i] = "done" /\ Finish(i, "succeeded") /\ UNCHANGED database

\* It deletes the row.
Delete(i) ==
  /\ step[i] = "done"
  /\ MayDelete(i)
  /\ rows' = rows \ {claims[i].firing}
  /\ UNCHANGED <<vars, guard, step, committed>>

\* Without a guard row: its transaction begins, and inserts the row.
Insert(i) ==
  /\ step[i] = "claimed"
  /\ MayInsert(i)
  /\ Reach(i, IF IsDone(claims[i].firing) THEN "done" ELSE "inserted")
  /\ UNCHANGED <<vars, guard, rows, committed>>

\* It checks its lease, and begins to work.
CheckLease(i) ==
  /\ step[i] = "inserted"
  /\ MayWork(i)
  /\ Reach(i, "working")
  /\ UNCHANGED <<vars, guard, rows, committed>>

\* Its transaction commits the work and the row, however late.
CommitInserted(i) ==
  /\ step[i] = "working"
  /\ rows' = rows \cup {claims[i].firing}
  /\ committed' = committed \cup {i}
  /\ Reach(i, "done")
  /\ UNCHANGED <<vars, guard>>

\* Its transaction is rolled back.
RollBack(i) ==
  /\ step[i] \in {"inserted", "working"}
  /\ Reach(i, "ended")
  /\ UNCHANGED <<vars, guard, rows, committed>>

\* What both kinds of job do around their transaction.
Around ==
  \/ \E s \in Session :
       \/ \E f \in Firing : /\ Claim(s, f)
                            /\ step' = Append(step, "claimed")
                            /\ UNCHANGED <<guard, rows, committed>>
       \/ End(s) /\ UNCHANGED database
  \/ \E i \in 1 .. Len(claims) : Report(i) \/ Delete(i)

RowsNext == Around \/ \E i \in 1 .. Len(claims) : Raise(i) \/ Look(i) \/ Commit(i)

RowsSpec == RowsInit /\ [][RowsNext]_<<vars, database>>

InsertsNext ==
  Around \/ \E i \in 1 .. Len(claims) : Insert(i) \/ CheckLease(i) \/ CommitInserted(i) \/ RollBack(i)

InsertsSpec == RowsInit /\ [][InsertsNext]_<<vars, database>>

-----------------------------------------------------------------------------

\* At most one transaction commits for a firing.
ONE_COMMIT == \A i, j \in committed : claims[i].firing = claims[j].firing => i = j

\* A firing that has succeeded has committed.
SUCCESS_IS_COMMITTED ==
  \A k \in 1 .. Len(finished) : \E i \in committed : claims[i].firing = finished[k].firing
=============================================================================
