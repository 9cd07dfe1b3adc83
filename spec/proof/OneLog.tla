------------------------------- MODULE OneLog -------------------------------
(***************************************************************************)
(* SharedLog, said with sets alone, so that a prover can read it: any      *)
(* number of replicas, rows and failovers. It allows at least what         *)
(* SharedLog allows (SharedLogRefinement), whose four rules it has.        *)
(* OneLogProof proves its three laws.                                      *)
(*                                                                         *)
(* A row is named by its mark, and marks grow with each commit. So a log   *)
(* is a set of rows, in the order of their marks. Rows that the database   *)
(* has deleted still count as part of it: a snapshot stands for them. The  *)
(* expiries and renewals are those of one session.                         *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Replica, Row,
          Position, \* the positions of commands, and the readings of the database's clock
          Time,     \* the times at which steps happen
          Lapsed    \* <<t, u>>: u is at least a time to live after t

Constants == /\ Row \subseteq Nat
             /\ Position \subseteq Nat
             /\ Time \subseteq Nat
             /\ Lapsed \subseteq Time \X Time

\* A longer time is a time to live too.
LONGER == \A <<t, u>> \in Lapsed : \A s, v \in Time : s <= t /\ u <= v => <<s, v>> \in Lapsed

Assumptions == LONGER

ASSUME Constants /\ Assumptions

VARIABLES log,       \* the rows that the database has
          applied,   \* applied[r]: the rows that r has applied
          since,     \* since[r]: when r last applied a renewal
          due,       \* the expiries that were sent, each named by the last row that its writer had applied
          now,
          clock,     \* the database's clock
          \* Of all rows that have ever committed, also of lost ones.
          committed,
          before,    \* before[k]: the log to which row k was appended
          position,  \* position[k]: the position of k, if it is a command
          renewed,   \* renewed[k]: when k committed, if it grants or renews
          expired    \* expired[k]: when k committed, if it ends the session

rows == <<committed, before, position, renewed, expired>>
vars == <<log, applied, since, due, now, clock, rows>>

TypeOK == /\ log \subseteq Row
          /\ applied \in [Replica -> SUBSET Row]
          /\ since \in [Replica -> Time]
          /\ due \subseteq Row
          /\ now \in Time
          /\ clock \in Position
          /\ committed \subseteq Row
          /\ before \in [Row -> SUBSET Row]
          /\ position \in [Row -> SUBSET Position]
          /\ renewed \in [Row -> SUBSET Time]
          /\ expired \in [Row -> SUBSET Time]

\* Row k is the last of the rows R.
IsLast(k, R) == k \in R /\ \A j \in R : j <= k

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* Rule 1: a row comes behind all that have committed.
IsNext(k) == \A j \in committed : j < k

\* Rule 1: the log has the last row that the writer had applied.
IsChained(seen) == seen \in log

\* Rule 2: the log has the last row that r has applied.
Continues(r) == applied[r] = {} \/ \E k \in log : IsLast(k, applied[r])

\* Rule 3: a command's position is above those before it.
IsAbove(p) == \A j \in log : \A q \in position[j] : q < p

\* Rule 3: it is no lower than the database's clock.
IsTimely(p) == clock <= p

\* After a failover, the database's clock is beyond the positions of the rows that it has lost.
IsBeyond(p, lost) == \A j \in lost : \A q \in position[j] : q < p

\* Rule 4: a replica waits for a time to live.
HasWaited(r) == <<since[r], now>> \in Lapsed

\* Rule 4: the writer of an expiry did not know of the last renewal.
IsVoid(seen) == \E j \in log : renewed[j] # {} /\ seen < j

\* Rule 4: a replica that loads a snapshot counts from now on.
SinceLoad(r) == now

-----------------------------------------------------------------------------

Init == /\ log = {} /\ due = {} /\ committed = {}
        /\ \A r \in Replica : applied[r] = {}
        /\ \A k \in Row : before[k] = {} /\ position[k] = {} /\ renewed[k] = {} /\ expired[k] = {}

\* A replica sends an expiry. It may commit at any later time, or never.
Expire(r, seen) ==
  /\ IsLast(seen, applied[r])
  /\ HasWaited(r)
  /\ due' = due \cup {seen}
  /\ UNCHANGED <<log, applied, since, now, clock, rows>>

\* The database commits any row. It may be a command, a renewal, or an expiry that was sent and is not void.
Commit(k) ==
  /\ IsNext(k)
  /\ log' = log \cup {k}
  /\ committed' = committed \cup {k}
  /\ before' = [before EXCEPT ![k] = log]
  /\ position' = [position EXCEPT ![k] = position'[k]]
  /\ \A p \in position'[k] : IsAbove(p) /\ IsTimely(p)
  /\ renewed' = [renewed EXCEPT ![k] = renewed'[k]] /\ renewed'[k] \subseteq {now}
  /\ expired' = [expired EXCEPT ![k] = expired'[k]] /\ expired'[k] \subseteq {now}
  /\ expired'[k] # {} => \E seen \in due : IsChained(seen) /\ ~IsVoid(seen)
  /\ UNCHANGED <<applied, since, due, now, clock>>

\* A replica reads on, through row k. If it finds a renewal, it counts from now on.
Read(r, k) ==
  LET new == {j \in log : j <= k /\ \A i \in applied[r] : i < j}
  IN /\ Continues(r)
     /\ applied' = [applied EXCEPT ![r] = @ \cup new]
     /\ since' = [since EXCEPT ![r] = IF \E j \in new : renewed[j] # {} THEN now ELSE @]
     /\ UNCHANGED <<log, due, now, clock, rows>>

\* A replica drops its state, and loads a snapshot of any beginning of the log.
Load(r) ==
  /\ applied' = [applied EXCEPT ![r] = {j \in log : \E k \in applied'[r] : j <= k}]
  /\ since' = [since EXCEPT ![r] = SinceLoad(r)]
  /\ UNCHANGED <<log, due, now, clock, rows>>

Tick ==
  /\ now <= now' /\ clock <= clock'
  /\ UNCHANGED <<log, applied, since, due, rows>>

\* A failover loses row k and all after it.
Lose(k) ==
  /\ log' = {j \in log : j < k}
  /\ now <= now' /\ clock <= clock'
  /\ IsBeyond(clock', log \ log')
  /\ UNCHANGED <<applied, since, due, rows>>

Next == \/ \E r \in Replica, seen \in Row : Expire(r, seen)
        \/ \E k \in Row : Commit(k)
        \/ \E r \in Replica, k \in Row : Read(r, k)
        \/ \E r \in Replica : Load(r)
        \/ Tick
        \/ \E k \in Row : Lose(k)

Spec == Init /\ [][Next]_vars /\ []TypeOK

-----------------------------------------------------------------------------

\* Before each of its rows, R has exactly the log to which that row was appended.
IsChain(R) == \A k \in R : k \in committed /\ {j \in R : j < k} = before[k]

\* Each replica has applied a beginning of the log, as it is or as it was before a loss. So two
\* replicas that have applied the same row have applied the same rows before it.
PREFIX == \A r \in Replica : IsChain(applied[r])

\* Each command has a larger position than all before it, also than those that were lost.
\* Positions are the fencing tokens.
TOKEN_GROWS == \A j, k \in committed : j < k => \A p \in position[j], q \in position[k] : p < q

\* A session ends no sooner than a time to live after each renewal that the log had then.
LIVES_ITS_TTL == \A k \in committed : \A u \in expired[k], j \in before[k] : \A t \in renewed[j] : <<t, u>> \in Lapsed
=============================================================================
