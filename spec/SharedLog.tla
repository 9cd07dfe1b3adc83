------------------------------ MODULE SharedLog ------------------------------
(***************************************************************************)
(* A database in the place of Paxos. It keeps one log of rows. Replicas    *)
(* append rows, read them, and apply them; they never talk to each other.  *)
(*                                                                         *)
(*  1. A row gets the next number as it commits, and only if the log has   *)
(*     the last row that its writer had applied.                           *)
(*  2. A replica applies only what it reads, also its own rows, and only   *)
(*     if the log still has the last row that it applied.                  *)
(*  3. A command's position is above the one before, and no lower than the *)
(*     database's time. Positions are the fencing tokens.                  *)
(*  4. Any replica may end a session, a time to live after it applied the  *)
(*     last renewal. That is void if the log has a later renewal.          *)
(*                                                                         *)
(* The state is one lock, whose holder has a session. A replica may pause  *)
(* between any two steps, and a row on its way may be lost, or commit      *)
(* after its writer has given up. The database deletes old rows, and may   *)
(* lose its newest ones in a failover, which takes time. All clocks have   *)
(* one rate: Sessions has what a client must allow for other rates.        *)
(***************************************************************************)
EXTENDS Naturals, Sequences, FiniteSets

CONSTANTS Replica, TTL, MaxTime, MaxRows, MaxLosses, Nobody

VARIABLES log,      \* the rows, also the deleted ones, for which a snapshot stands
          first,    \* the number of the first row that is not deleted; row 0 has no entries
          sent,     \* the rows on their way to the database
          applied,  \* applied[r]: the rows that r has applied
          since,    \* since[r]: when r applied the holder's last renewal
          until,    \* until[r]: r's client believes that it holds the lock before this time
          now,
          marks,    \* how many rows have committed. Each has its own mark
          former,   \* the logs before each loss
          tokens    \* the tokens of all grants, in the order of their commits

vars == <<log, first, sent, applied, since, until, now, marks, former, tokens>>

Max(a, b) == IF a > b THEN a ELSE b
Last(rows) == rows[Len(rows)]
Prefix(rows, n) == SubSeq(rows, 1, n)
IsPrefix(rows, of) == Len(rows) <= Len(of) /\ rows = Prefix(of, Len(rows))
MarkAt(rows, n) == IF n = 0 THEN 0 ELSE rows[n].mark

\* The log has row n, with this mark.
Has(n, mark) == n \in first .. Len(log) /\ MarkAt(log, n) = mark

\* The database's clock counts faster than commands are applied.
DatabaseTime == now * (MaxRows + 1)

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* Rule 1: the logs that can result if a row commits.
Placed(row) == {Append(log, row)}

\* Rule 1: the log has what the row's writer had applied.
IsChained(row) == Has(row.seen, row.seenMark)

\* Rule 2: what a replica has applied when its own row has committed.
AfterOwnRow(r, row) == applied[r]

\* Rule 2: the log continues what a replica has applied.
Continues(r) == Has(Len(applied[r]), MarkAt(applied[r], Len(applied[r])))

\* Rule 3.
PositionOf(row, before) == Max(before + 1, row.at)

\* Rule 4: the writer of an expiry did not know of the last renewal.
IsVoid(row, state) == state.renewed > row.seen

-----------------------------------------------------------------------------

\* The state after row n.
Apply(state, row, n) ==
  LET next == [state EXCEPT !.position = PositionOf(row, @)]
      isNamed == state.holder # Nobody /\ state.token = row.token
  IN CASE row.kind = "acquire" /\ state.holder = Nobody ->
            [next EXCEPT !.holder = row.by, !.token = next.position, !.renewed = n]
       [] row.kind = "acquire" /\ state.holder # Nobody -> next
       [] row.kind = "renew" /\ isNamed -> [state EXCEPT !.renewed = n]
       [] row.kind = "expire" /\ isNamed /\ ~IsVoid(row, state) -> [next EXCEPT !.holder = Nobody]
       [] OTHER -> state

RECURSIVE State(_)
State(rows) ==
  IF rows = << >> THEN [position |-> 0, holder |-> Nobody, token |-> 0, renewed |-> 0]
  ELSE Apply(State(Prefix(rows, Len(rows) - 1)), Last(rows), Len(rows))

Init ==
  /\ log = << >> /\ first = 0 /\ sent = {}
  /\ applied = [r \in Replica |-> << >>]
  /\ since = [r \in Replica |-> 0]
  /\ until = [r \in Replica |-> 0]
  /\ now = 0 /\ marks = 0 /\ former = {} /\ tokens = << >>

\* A replica has one row on its way. The row gets its mark and its time when it commits.
Write(r, kind) ==
  /\ marks + Cardinality(sent) < MaxRows
  /\ \A row \in sent : row.by # r
  /\ sent' = sent \cup {[mark |-> 0, by |-> r, kind |-> kind, token |-> State(applied[r]).token,
                         seen |-> Len(applied[r]), seenMark |-> MarkAt(applied[r], Len(applied[r])),
                         sentAt |-> now, at |-> 0]}
  /\ UNCHANGED <<log, first, applied, since, until, now, marks, former, tokens>>

Acquire(r) == State(applied[r]).holder # r /\ Write(r, "acquire")

\* A client renews also after it has given up, since its calls may still run.
Renew(r) == State(applied[r]).holder = r /\ Write(r, "renew")

Expire(r) == State(applied[r]).holder # Nobody /\ now >= since[r] + TTL /\ Write(r, "expire")

\* The database commits a row. One that stays in sent is lost or refused.
Commit(row) ==
  LET stored == [row EXCEPT !.at = DatabaseTime, !.mark = marks + 1]
  IN /\ IsChained(row)
     /\ sent' = sent \ {row}
     /\ marks' = marks + 1
     /\ log' \in Placed(stored)
     /\ applied' = [applied EXCEPT ![row.by] = AfterOwnRow(row.by, stored)]
     /\ tokens' = IF State(log).holder = Nobody /\ State(log').holder # Nobody
                  THEN Append(tokens, State(log').token) ELSE tokens
     /\ UNCHANGED <<first, since, until, now, former>>

\* A replica reads on. If it finds its own grant or renewal, its client counts from when that was sent.
Read(r) ==
  LET rows == applied[r] \o SubSeq(log, Len(applied[r]) + 1, Len(log))
      state == State(rows)
      isRenewed == state.renewed > Len(applied[r])
  IN /\ Continues(r)
     /\ Len(applied[r]) < Len(log)
     /\ applied' = [applied EXCEPT ![r] = rows]
     /\ since' = [since EXCEPT ![r] = IF isRenewed THEN now ELSE @]
     /\ until' = [until EXCEPT ![r] = IF isRenewed /\ state.holder = r THEN rows[state.renewed].sentAt + TTL ELSE @]
     /\ UNCHANGED <<log, first, sent, now, marks, former, tokens>>

\* Its chain is broken: it gives up its session, and loads the snapshot.
Load(r) ==
  /\ ~Continues(r)
  /\ applied' = [applied EXCEPT ![r] = Prefix(log, first)]
  /\ since' = [since EXCEPT ![r] = now]
  /\ until' = [until EXCEPT ![r] = 0]
  /\ UNCHANGED <<log, first, sent, now, marks, former, tokens>>

Truncate ==
  /\ first = 0 /\ Len(log) = 2
  /\ first' = Len(log)
  /\ UNCHANGED <<log, sent, applied, since, until, now, marks, former, tokens>>

Tick == now < MaxTime /\ now' = now + 1

\* A failover loses the newest row.
Lose ==
  /\ Cardinality(former) < MaxLosses /\ Len(log) > first
  /\ Tick
  /\ log' = Prefix(log, Len(log) - 1)
  /\ former' = former \cup {log}
  /\ UNCHANGED <<first, sent, applied, since, until, marks, tokens>>

Next ==
  \/ \E r \in Replica : Acquire(r) \/ Renew(r) \/ Expire(r) \/ Read(r) \/ Load(r)
  \/ \E row \in sent : Commit(row)
  \/ Truncate \/ Lose
  \/ Tick /\ UNCHANGED <<log, first, sent, applied, since, until, marks, former, tokens>>

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

\* Each replica has applied a beginning of the log, as it is or as it was before a loss.
PREFIX == \A r \in Replica : \E rows \in former \cup {log} : IsPrefix(applied[r], rows)

\* Each grant has a larger token than all before it, also than those that were lost.
TOKEN_GROWS == \A i \in 2 .. Len(tokens) : tokens[i] > tokens[i - 1]

\* A client that believes in its lock has it, unless the database has lost a row that its replica had applied.
GIVES_UP_FIRST == \A r \in Replica : now < until[r] /\ IsPrefix(applied[r], log) => State(log).holder = r
=============================================================================
