------------------------------- MODULE Outbox -------------------------------
(***************************************************************************)
(* An event exists exactly if its transaction committed, and a listener    *)
(* gets it once, behind its causes: one database, one topic, one listener. *)
(*                                                                         *)
(* A transaction writes its event to a row. Rows get their ids before they *)
(* commit, and so become visible in another order. Therefore a sender      *)
(* numbers them after their commit: it writes the visible rows, in the     *)
(* order of their ids, into the topic's head as its next batch. It may do  *)
(* so only when the batch before is stored, and only if the head is still  *)
(* the one that it has read. Each write gives the head a new mark.         *)
(*                                                                         *)
(* The cluster remembers the last number and mark of each source, whoever  *)
(* sent it. So any sender may send the head's batch, as often as it likes. *)
(* A committing process and a relay are the same kind of sender. None      *)
(* holds a lock, and each may pause or halt between any two steps.         *)
(*                                                                         *)
(* If the cluster rejects a number although the head has not moved on, the *)
(* database was set back, or has a copy. It then becomes a new source.     *)
(*                                                                         *)
(* The listener's cursor is in its database, and moves with its work. The  *)
(* cluster has a copy, which follows later and holds the unread events. A  *)
(* topic with too many of those refuses a batch, and its rows wait.        *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS Transaction, \* 1 .. n: each has one event, and is the id of its row
          Sender,
          Room,        \* how many unread events the topic holds
          Listens,     \* whether the listener runs
          Restores     \* whether the database may be restored from a backup, once

VARIABLES state,   \* state[t]: how far the transaction is
          causes,  \* causes[t]: the transactions that had committed when t wrote its row
          rows,    \* the committed rows that are not deleted
          head,    \* the topic's row in synod_outbox_topic
          marks,   \* how many marks were drawn
          backup,  \* the backup, if one was made and is not yet used
          sender,  \* sender[s]: its step, the head as it knows it, and the rows that it has read
          topic,   \* all events that were ever stored
          last,    \* what the cluster remembers of each source
          trimmed, \* how many events the cluster has deleted
          held,    \* the cursor's copy in the cluster
          cursor,  \* the cursor in the listener's database
          applied  \* the events whose work the listener has committed

work     == <<state, causes>>
database == <<rows, head, marks, backup>>
cluster  == <<topic, last>>
reading  == <<trimmed, held, cursor, applied>>
vars     == <<work, database, sender, cluster, reading>>

Range(list) == {list[i] : i \in DOMAIN list}
Done(h) == h.sent \cup Range(h.batch)
Idle == [step |-> "idle"]

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* A commit makes the transaction's row visible.
RowsAfter(t) == rows \cup {t}

\* A sender sees the committed rows only.
Visible == rows

\* A row waits if the head does not name it, however low its id is.
Waiting(h) == Visible \ Done(h)

\* A batch has the first waiting rows, in the order of their ids.
Batches(h) ==
  LET all == SelectSeq([t \in Transaction |-> t], LAMBDA t : t \in Waiting(h))
  IN  {SubSeq(all, 1, n) : n \in (IF all = << >> THEN {0} ELSE 1 .. Len(all))}

\* A sender knows the head's batch stored only if it is empty.
IsKnownStored(h) == h.batch = << >>

\* A sender may write the head if nobody has since it read it.
MayWrite(h) == head.mark = h.mark

\* The cluster remembers a source, not a session.
Origin(s, h) == h.source

\* The cluster stores a batch with a higher number than the source's last.
IsNew(h, before) == h.number > before.number

\* It confirms the last one again.
IsRepeated(h, before) == h.number = before.number /\ h.mark = before.mark

\* After a refusal for lack of room, a sender begins again.
AfterRefusal(me) == Idle

\* The cluster deletes only what the cursor's copy has passed.
MayTrim == trimmed < held

\* The copy follows the cursor.
MayHold(n) == n <= cursor

\* The cursor moves in the transaction of the listener's work.
CursorsAfterWork == {cursor + 1}

-----------------------------------------------------------------------------

Init ==
  /\ state = [t \in Transaction |-> "new"]
  /\ causes = [t \in Transaction |-> {}]
  /\ rows = {}
  /\ head = [source |-> 0, number |-> 0, mark |-> 0, batch |-> << >>, sent |-> {}]
  /\ marks = 0
  /\ backup = [is |-> "none"]
  /\ sender = [s \in Sender |-> Idle]
  /\ topic = << >>
  /\ last = << >>
  /\ trimmed = 0 /\ held = 0 /\ cursor = 0 /\ applied = << >>

Committed == {t \in Transaction : state[t] = "committed"}

\* A transaction writes its row, just before its commit.
Write(t) ==
  /\ state[t] = "new" /\ \A u \in 1 .. t - 1 : state[u] # "new"
  /\ state' = [state EXCEPT ![t] = "written"]
  /\ causes' = [causes EXCEPT ![t] = Committed]
  /\ UNCHANGED <<database, sender, cluster, reading>>

\* It commits. One that is rolled back never takes this step.
Commit(t) ==
  /\ state[t] = "written"
  /\ state' = [state EXCEPT ![t] = "committed"]
  /\ rows' = RowsAfter(t)
  /\ UNCHANGED <<causes, head, marks, backup, sender, cluster, reading>>

Become(s, me) == sender' = [sender EXCEPT ![s] = me]
At(step, h, read) == [step |-> step, head |-> h, read |-> read]

\* A sender reads the head. It may do so at any time: it has halted, or an answer was lost.
ReadHead(s) ==
  /\ Become(s, At(IF IsKnownStored(head) THEN "stored" ELSE "found", head, << >>))
  /\ UNCHANGED <<work, database, cluster, reading>>

\* It reads the rows of the head's batch. Some are gone if the head has moved on meanwhile.
Load(s) ==
  /\ sender[s].step = "found"
  /\ LET h == sender[s].head
         read == SelectSeq(h.batch, LAMBDA t : t \in rows)
     IN  Become(s, At(IF read = << >> THEN "stored" ELSE "numbered", h, read))
  /\ UNCHANGED <<work, database, cluster, reading>>

\* It sends them, and the cluster answers.
Send(s) ==
  /\ sender[s].step = "numbered"
  /\ LET h == sender[s].head
         from == Origin(s, h)
         before == IF from \in DOMAIN last THEN last[from] ELSE [number |-> 0, mark |-> 0]
     IN  IF ~IsNew(h, before)
         THEN /\ Become(s, At(IF IsRepeated(h, before) THEN "stored" ELSE "rejected", h, << >>))
              /\ UNCHANGED cluster
         ELSE IF Len(topic) - held >= Room
         THEN Become(s, AfterRefusal(sender[s])) /\ UNCHANGED cluster
         ELSE /\ topic' = topic \o sender[s].read
              /\ last' = [o \in DOMAIN last \cup {from} |->
                            IF o = from THEN [number |-> h.number, mark |-> h.mark] ELSE last[o]]
              /\ Become(s, At("stored", h, << >>))
  /\ UNCHANGED <<work, database, reading>>

\* One statement compares the head and replaces it.
Replace(s, next, step) ==
  /\ MayWrite(sender[s].head)
  /\ marks' = marks + 1
  /\ head' = [next EXCEPT !.mark = marks']
  /\ Become(s, At(step, head', IF step = "numbered" THEN next.batch ELSE << >>))
  /\ UNCHANGED <<work, rows, backup, cluster, reading>>

\* After a rejection, it gives the database a new name as a source.
Rename(s) ==
  /\ sender[s].step = "rejected"
  /\ Replace(s, [sender[s].head EXCEPT !.source = marks + 1, !.number = 1], "found")

\* When the batch is stored, it reads the next rows.
Look(s) ==
  /\ sender[s].step = "stored"
  /\ \E read \in Batches(sender[s].head) : Become(s, At("looked", sender[s].head, read))
  /\ UNCHANGED <<work, database, cluster, reading>>

\* It numbers them. Without any, it only notes that the batch before is stored.
Number(s) ==
  /\ sender[s].step = "looked"
  /\ LET h == sender[s].head
         read == sender[s].read
     IN  /\ read # << >> \/ h.batch # << >>
         /\ Replace(s, [h EXCEPT !.number = @ + 1, !.batch = read, !.sent = Done(h)],
                    IF read = << >> THEN "stored" ELSE "numbered")

\* It deletes the rows that the head calls sent. Its next head need not name them.
Delete(s) ==
  /\ sender[s].step = "stored"
  /\ rows' = rows \ sender[s].head.sent
  /\ sender' = [sender EXCEPT ![s].head.sent = {}]
  /\ UNCHANGED <<work, head, marks, backup, cluster, reading>>

\* An operator makes a backup.
Back ==
  /\ Restores /\ backup.is = "none"
  /\ backup' = [is |-> "made", rows |-> rows, head |-> head, committed |-> Committed]
  /\ UNCHANGED <<work, rows, head, marks, sender, cluster, reading>>

\* The database is set back to it, and loses the later transactions. Senders do not notice.
Restore ==
  /\ backup.is = "made"
  /\ rows' = backup.rows /\ head' = backup.head
  /\ backup' = [is |-> "used"]
  /\ state' = [t \in Transaction |-> IF t \in backup.committed \/ state[t] = "new" THEN state[t] ELSE "lost"]
  /\ UNCHANGED <<causes, marks, sender, cluster, reading>>

\* The listener commits its work for the next event.
Apply ==
  /\ Listens /\ trimmed <= cursor /\ cursor < Len(topic)
  /\ applied' = Append(applied, topic[cursor + 1])
  /\ cursor' \in CursorsAfterWork
  /\ UNCHANGED <<work, database, sender, cluster, trimmed, held>>

\* It moves the cursor's copy.
Hold ==
  /\ Listens /\ held < Len(topic) /\ MayHold(held + 1)
  /\ held' = held + 1
  /\ UNCHANGED <<work, database, sender, cluster, trimmed, cursor, applied>>

\* The cluster deletes the oldest event.
Trim ==
  /\ Listens /\ trimmed < Len(topic) /\ MayTrim
  /\ trimmed' = trimmed + 1
  /\ UNCHANGED <<work, database, sender, cluster, held, cursor, applied>>

Next ==
  \/ \E t \in Transaction : Write(t) \/ Commit(t)
  \/ \E s \in Sender : ReadHead(s) \/ Load(s) \/ Send(s) \/ Rename(s) \/ Look(s) \/ Number(s) \/ Delete(s)
  \/ Back \/ Restore \/ Apply \/ Hold \/ Trim

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

\* An event is stored once. Only a restored database sends again what waited in its backup.
STORED_ONCE == backup.is = "used" \/ Cardinality(Range(topic)) = Len(topic)

\* No event exists without a commit.
ONLY_COMMITTED == \A t \in Range(topic) : state[t] \in {"committed", "lost"}

\* A committed event is stored, or the next sender finds it.
NONE_LOST == Committed \subseteq Range(topic) \cup (Range(head.batch) \cap rows) \cup Waiting(head)

\* An event comes behind those that had committed before its transaction wrote it.
CAUSE_FIRST ==
  \A i \in DOMAIN topic : causes[topic[i]] \cap Committed \subseteq {topic[j] : j \in 1 .. i - 1}

\* The cluster has each event that the listener has not passed.
UNREAD_KEPT == trimmed <= cursor

\* The listener has done the work of each event once, in the topic's order.
APPLIED_ONCE == Len(applied) <= Len(topic) /\ applied = SubSeq(topic, 1, Len(applied))
=============================================================================
