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
(* A call may pause between any two of its steps.                          *)
(***************************************************************************)
EXTENDS Naturals, Sequences

CONSTANTS Call,   \* the calls of fenced methods
          TokenOf \* TokenOf[c]: its fencing token; calls of one holder share one

VARIABLES row,      \* the guard row: its token, and the call that raised it, which stands for the time
          synced,   \* the row that a crash would leave
          step,     \* step[c]: what the call has done last
          left,     \* left[c]: the row as its raise left it
          read,     \* read[c]: how many commits it has read
          committed \* the calls that have committed, in order

vars == <<row, synced, step, left, read, committed>>

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* The check before the commit passes.
Passes(c) == row = left[c]

\* The row may change: no call has its shared lock.
IsUnlocked == \A c \in Call : step[c] # "checked"

\* The row that a crash would leave after a commit.
SyncedByCommit == row

-----------------------------------------------------------------------------
NoRow == [token |-> 0, by |-> {}]

Init ==
  /\ row = NoRow /\ synced = NoRow
  /\ step = [c \in Call |-> "new"]
  /\ left = [c \in Call |-> NoRow]
  /\ read = [c \in Call |-> 0]
  /\ committed = <<>>

\* A call stores its token, or finds it stored. A stale call gets no further.
Raise(c) ==
  /\ step[c] = "new" /\ row.token <= TokenOf[c]
  /\ IF row.token = TokenOf[c] THEN row' = row ELSE IsUnlocked /\ row' = [token |-> TokenOf[c], by |-> {c}]
  /\ left' = [left EXCEPT ![c] = row']
  /\ step' = [step EXCEPT ![c] = "raised"]
  /\ UNCHANGED <<synced, read, committed>>

\* Its transaction begins, and reads the data.
Read(c) ==
  /\ step[c] = "raised"
  /\ read' = [read EXCEPT ![c] = Len(committed)]
  /\ step' = [step EXCEPT ![c] = "read"]
  /\ UNCHANGED <<row, synced, left, committed>>

\* It locks the row and compares it, or rolls back.
Check(c) ==
  /\ step[c] = "read"
  /\ step' = [step EXCEPT ![c] = IF Passes(c) THEN "checked" ELSE "ended"]
  /\ UNCHANGED <<row, synced, left, read, committed>>

\* It commits, and so unlocks the row.
Commit(c) ==
  /\ step[c] = "checked"
  /\ committed' = Append(committed, c)
  /\ synced' = SyncedByCommit
  /\ step' = [step EXCEPT ![c] = "ended"]
  /\ UNCHANGED <<row, left, read>>

\* The database syncs its log at some time by itself.
Sync == synced' = row /\ UNCHANGED <<row, step, left, read, committed>>

\* The database crashes and starts again.
Crash ==
  /\ row' = synced
  /\ step' = [c \in Call |-> IF step[c] \in {"read", "checked"} THEN "ended" ELSE step[c]]
  /\ UNCHANGED <<synced, left, read, committed>>

Next == Sync \/ Crash \/ \E c \in Call : Raise(c) \/ Read(c) \/ Check(c) \/ Commit(c)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------
\* No write of a stale holder lands after a newer holder's write.
FENCED == \A i, j \in 1 .. Len(committed) : i < j => TokenOf[committed[i]] <= TokenOf[committed[j]]

\* A call that commits has read all that other holders committed before it.
NO_LOST_UPDATE ==
  \A i, j \in 1 .. Len(committed) :
    i < j /\ TokenOf[committed[i]] # TokenOf[committed[j]] => i <= read[committed[j]]
=============================================================================
