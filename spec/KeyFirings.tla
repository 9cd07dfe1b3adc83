----------------------------- MODULE KeyFirings -----------------------------
(***************************************************************************)
(* Each firing of a cron schedule reaches a key of Partitions once, also   *)
(* if the key moves then. This is one key and one method.                  *)
(*                                                                         *)
(* The cluster stores one firing for the key, and whether its call is      *)
(* still due. It takes reports only with the key's present token. A new    *)
(* owner first learns what is stored. It reports a firing as due before    *)
(* its call, and as done after it. Firings that it passes over are shown   *)
(* as missed. An owner that finds the newest firing due calls it again.    *)
(*                                                                         *)
(* The call is one fenced transaction, which writes a row for its firing   *)
(* as in FiringRows. An owner loses the key at any time, and goes on       *)
(* without noticing. Owners are named by their tokens.                     *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS LastFiring, LastToken

VARIABLES now,       \* the newest firing whose time has come
          term,      \* the token of the present owner
          stored,    \* what the cluster has of the key
          since,     \* the newest firing when the key was new
          missed,    \* the firings that were shown as missed
          step,      \* step[t]: what the owner t has done last
          view,      \* view[t]: what it knows to be stored
          guard,     \* the token in the guard row
          rows,      \* the firings that have a row
          committed  \* the pairs of owner and firing that have committed

cluster == <<stored, since, missed>>
database == <<guard, rows, committed>>
vars == <<now, term, cluster, step, view, database>>

Token == 1 .. LastToken

Nothing == [firing |-> -1, due |-> FALSE]

Done(f) == [firing |-> f, due |-> FALSE]

Due(f) == [firing |-> f, due |-> TRUE]

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* The cluster takes a report only from the present owner.
Accepts(t) == t = term

\* A new key begins after the newest firing, and any other goes on where it is.
Taken == IF stored = Nothing THEN Done(now) ELSE stored

\* An owner calls a firing that an earlier one has left due.
Resumes(t) == view[t] = Due(now)

\* Such a call looks for the row of its firing.
FindsRow(t) == step[t] = "resumed" /\ view[t].firing \in rows

-----------------------------------------------------------------------------

Init == /\ now = 0 /\ term = 0
        /\ stored = Nothing /\ since = -1 /\ missed = {}
        /\ step = [t \in Token |-> "new"]
        /\ view = [t \in Token |-> Nothing]
        /\ guard = 0 /\ rows = {} /\ committed = {}

Reach(t, next) == step' = [step EXCEPT ![t] = next]

Store(t, new) == stored' = new /\ view' = [view EXCEPT ![t] = new]

Fire == now < LastFiring /\ now' = now + 1 /\ UNCHANGED <<term, cluster, step, view, database>>

Move == term < LastToken /\ term' = term + 1 /\ UNCHANGED <<now, cluster, step, view, database>>

Take(t) ==
  /\ t <= term /\ step[t] = "new" /\ Accepts(t)
  /\ Store(t, Taken)
  /\ since' = IF stored = Nothing THEN now ELSE since
  /\ Reach(t, "idle")
  /\ UNCHANGED <<now, term, missed, database>>

\* The owner reports the newest firing as due, and those before it that have no result as missed.
Announce(t) ==
  /\ step[t] = "idle" /\ now > view[t].firing /\ Accepts(t)
  /\ Store(t, Due(now))
  /\ missed' = missed \cup (view[t].firing + (IF view[t].due THEN 0 ELSE 1)) .. (now - 1)
  /\ Reach(t, "announced")
  /\ UNCHANGED <<now, term, since, database>>

Resume(t) ==
  /\ step[t] = "idle" /\ Resumes(t)
  /\ Reach(t, "resumed")
  /\ UNCHANGED <<now, term, cluster, view, database>>

\* The call raises the guard row, and its transaction begins.
Begin(t) ==
  /\ step[t] \in {"announced", "resumed"} /\ t >= guard
  /\ guard' = t
  /\ Reach(t, IF FindsRow(t) THEN "worked" ELSE "working")
  /\ UNCHANGED <<now, term, cluster, view, rows, committed>>

Commit(t) ==
  /\ step[t] = "working" /\ t >= guard
  /\ rows' = rows \cup {view[t].firing}
  /\ committed' = committed \cup {<<t, view[t].firing>>}
  /\ Reach(t, "worked")
  /\ UNCHANGED <<now, term, cluster, view, guard>>

\* The owner reports the firing as done. If the cluster takes that, the owner deletes the row.
Finish(t) ==
  /\ step[t] = "worked" /\ Accepts(t)
  /\ Store(t, Done(view[t].firing))
  /\ rows' = rows \ {view[t].firing}
  /\ Reach(t, "idle")
  /\ UNCHANGED <<now, term, since, missed, guard, committed>>

Works(t) == Take(t) \/ Announce(t) \/ Resume(t) \/ Begin(t) \/ Commit(t) \/ Finish(t)

Next == Fire \/ Move \/ \E t \in Token : Works(t)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

HasCommitted(f) == \E t \in Token : <<t, f>> \in committed

\* At most one transaction commits for a firing of the key.
KEY_COMMITS_ONCE == \A one, other \in committed : one[2] = other[2] => one = other

\* Each firing up to the stored one has committed, was shown as missed, or is still due.
KEY_FIRING_KEPT ==
  \A f \in (since + 1) .. stored.firing : HasCommitted(f) \/ f \in missed \/ stored = Due(f)

\* An owner rests only if the newest firing is done.
KEY_CATCHES_UP == term > 0 /\ ~ENABLED Works(term) => stored = Done(now)

\* A new key gets no firing from before its first owner.
NEW_KEY_WAITS == \A one \in committed : one[2] > since
=============================================================================
