---------------------------- MODULE OutboxMutants ----------------------------
(* Rules of Outbox, broken one at a time by the configurations beside this file. *)
EXTENDS MCOutbox

\* The event is only in the memory of the process that has committed.
NoRow(t) == rows

\* A sender also takes the rows of transactions that have not committed.
AlsoUncommitted == rows \cup {t \in Transaction : state[t] = "written"}

\* A row waits only if its id is above all that were sent.
AboveTheSent(h) == {t \in rows : \A u \in Done(h) : t > u}

\* A sender takes any one row, such as its own.
AnyRow(h) == {<<t>> : t \in Waiting(h)}

\* A sender trusts that whoever numbered a batch has sent it. Or it writes the head without comparing it.
Always(h) == TRUE

\* The cluster remembers numbers for each sender's session.
OfTheSession(s, h) == s

\* The cluster knows only the last number, and stores an older one.
IsAnother(h, before) == h.number # before.number

\* Each older number counts as a repetition.
IsNotAbove(h, before) == h.number < before.number \/ (h.number = before.number /\ h.mark = before.mark)

\* The last number counts as a repetition, whatever its mark.
HasTheNumber(h, before) == h.number = before.number

\* A sender gives a refused batch up.
GoOn(me) == At("stored", me.head, << >>)

\* The cluster deletes events whether they were read or not.
Regardless == TRUE

\* The copy moves when the listener has fetched an event.
WhenFetched(n) == n <= cursor + 1

\* The listener may halt between its work and the move of its cursor.
PerhapsNot == {cursor, cursor + 1}
=============================================================================
