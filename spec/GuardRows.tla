------------------------------ MODULE GuardRows ------------------------------
(***************************************************************************)
(* How a fenced transaction uses its guard row in PostgreSQL.              *)
(*                                                                         *)
(* A call raises the row to its token in a statement of its own, which is  *)
(* visible at once but not synced. Then it begins its transaction, reads,  *)
(* checks the row under a shared lock, and commits. That commit is synced, *)
(* and with it everything before it.                                       *)
(*                                                                         *)
(* A crash of the database ends all transactions, and may lose a raise. A  *)
(* call between its raise and its first read has no transaction, so it     *)
(* does not notice. An older holder may then commit while it works. So the *)
(* check requires the very row that the raise has left: the token, and the *)
(* time of the raise. The token alone is not enough, since another call    *)
(* with the same token may have raised the row again.                      *)
(*                                                                         *)
(* Old rows are removed. One floor stands for all of them: a sweep raises  *)
(* it to a row's token, and then deletes that row. A call creates a missing*)
(* row if its token is above the floor. Otherwise it may be a stale holder,*)
(* or one that has had its lease for long. So it asks the cluster. The     *)
(* answer holds until the floor changes.                                   *)
(*                                                                         *)
(* A call and a sweep may pause between any two of their steps.            *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Call,    \* the calls of fenced methods
          TokenOf, \* TokenOf[c]: its fencing token; calls of one holder share one
          TopFloor \* no sweep raises the floor above this

VARIABLES row,      \* the guard row: its token, and the call that raised it, which stands for the time
          synced,   \* the row that a crash would leave
          step,     \* step[c]: what the call has done last
          left,     \* left[c]: the row as its raise left it
          read,     \* read[c]: how many commits it has read
          committed,\* the calls that have committed, in order
          live,     \* the token of the current holder
          floor,    \* the token in the floor's row, or 0
          doomed,   \* the token of the row that a sweep is about to delete, or 0
          confirmed \* the tokens that the cluster has confirmed since the floor last changed

calls   == <<step, left, read, committed>>
removal == <<live, floor, doomed, confirmed>>
vars    == <<row, synced, calls, removal>>

\* The larger of two numbers.
Max(i, j) == IF i > j THEN i ELSE j

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* The check before the commit passes.
Passes(c) == row = left[c]

\* The row may change: no call has its shared lock.
IsUnlocked == \A c \in Call : step[c] # "checked"

\* The row that a crash would leave after a commit.
SyncedByCommit == row

\* A call may create the row.
MayCreate(c) == TokenOf[c] > floor \/ TokenOf[c] \in confirmed

\* The floor before the row is deleted.
RaisedFloor == Max(floor + 1, row.token)

\* The confirmations that hold for a new floor.
StillConfirmed == {}

\* A sweep deletes the row only if it still has the token that the floor stands for.
MayDelete == row.token = doomed

-----------------------------------------------------------------------------
NoRow == [token |-> 0, by |-> {}]

Init ==
  /\ row = NoRow /\ synced = NoRow
  /\ step = [c \in Call |-> "new"]
  /\ left = [c \in Call |-> NoRow]
  /\ read = [c \in Call |-> 0]
  /\ committed = <<>>
  /\ live = 1 /\ floor = 0 /\ doomed = 0 /\ confirmed = {}

\* A call stores its token, or finds it stored. A stale call gets no further.
Raise(c) ==
  /\ step[c] = "new" /\ row.token <= TokenOf[c] /\ TokenOf[c] <= live
  /\ row = NoRow => MayCreate(c)
  /\ IF row.token = TokenOf[c] THEN row' = row ELSE IsUnlocked /\ row' = [token |-> TokenOf[c], by |-> {c}]
  /\ left' = [left EXCEPT ![c] = row']
  /\ step' = [step EXCEPT ![c] = "raised"]
  /\ UNCHANGED <<synced, read, committed, removal>>

\* Its transaction begins, and reads the data.
Read(c) ==
  /\ step[c] = "raised"
  /\ read' = [read EXCEPT ![c] = Len(committed)]
  /\ step' = [step EXCEPT ![c] = "read"]
  /\ UNCHANGED <<row, synced, left, committed, removal>>

\* It locks the row and compares it, or rolls back.
Check(c) ==
  /\ step[c] = "read"
  /\ step' = [step EXCEPT ![c] = IF Passes(c) THEN "checked" ELSE "ended"]
  /\ UNCHANGED <<row, synced, left, read, committed, removal>>

\* It commits, and so unlocks the row.
Commit(c) ==
  /\ step[c] = "checked"
  /\ committed' = Append(committed, c)
  /\ synced' = SyncedByCommit
  /\ step' = [step EXCEPT ![c] = "ended"]
  /\ UNCHANGED <<row, left, read, removal>>

\* The database syncs its log at some time by itself.
Sync == synced' = row /\ UNCHANGED <<row, step, left, read, committed, removal>>

\* The database crashes and starts again.
Crash ==
  /\ row' = synced
  /\ step' = [c \in Call |-> IF step[c] \in {"read", "checked"} THEN "ended" ELSE step[c]]
  /\ UNCHANGED <<synced, left, read, committed, removal>>

\* The cluster grants the lease to the next holder.
Grant ==
  /\ \E c \in Call : TokenOf[c] > live
  /\ live' = live + 1
  /\ UNCHANGED <<row, synced, calls, floor, doomed, confirmed>>

\* The cluster confirms a token that is not above the floor.
Confirm ==
  /\ live <= floor
  /\ confirmed' = confirmed \cup {live}
  /\ UNCHANGED <<row, synced, calls, live, floor, doomed>>

\* A sweep chooses the row, and raises the floor. That commit is synced.
RaiseFloor ==
  /\ row # NoRow /\ doomed = 0 /\ RaisedFloor <= TopFloor
  /\ floor' = RaisedFloor /\ doomed' = row.token /\ confirmed' = StillConfirmed
  /\ synced' = row
  /\ UNCHANGED <<row, calls, live>>

\* It deletes the row.
Delete ==
  /\ doomed # 0 /\ IsUnlocked
  /\ row' = IF MayDelete THEN NoRow ELSE row
  /\ doomed' = 0
  /\ UNCHANGED <<synced, calls, live, floor, confirmed>>

Next ==
  \/ Sync \/ Crash \/ Grant \/ Confirm \/ RaiseFloor \/ Delete
  \/ \E c \in Call : Raise(c) \/ Read(c) \/ Check(c) \/ Commit(c)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* No write of a stale holder lands after a newer holder's write.
FENCED == \A i, j \in 1 .. Len(committed) : i < j => TokenOf[committed[i]] <= TokenOf[committed[j]]

\* A call that commits has read all that other holders committed before it.
NO_LOST_UPDATE ==
  \A i, j \in 1 .. Len(committed) :
    i < j /\ TokenOf[committed[i]] # TokenOf[committed[j]] => i <= read[committed[j]]

\* The current holder can create its row, however old its token is: at once, or when the cluster has confirmed it.
LIVE_PASSES == \A c \in Call : TokenOf[c] = live /\ (live > floor \/ live \in confirmed) => MayCreate(c)
=============================================================================
