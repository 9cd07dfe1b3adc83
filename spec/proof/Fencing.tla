------------------------------- MODULE Fencing -------------------------------
(***************************************************************************)
(* Locks, said with sets alone, so that a prover can read it: one lock,    *)
(* any number of holds, decrees and writes. It allows at least what Locks  *)
(* allows (LocksRefinement). FencingProof proves its three laws.           *)
(*                                                                         *)
(* There is no clock here. Any decree may take any holds away, and a       *)
(* process that has heard of its grant may write at any later time. The    *)
(* queue has no order: who is let in first does not matter for these laws. *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Hold,
          Slot,  \* the slots of the decrees, which are the fencing tokens too
          Shared \* the holds that may be held beside others of these

Constants == Slot \subseteq Nat /\ Shared \subseteq Hold

Assumptions == TRUE

ASSUME Constants /\ Assumptions

VARIABLES position, \* the slot of the last decree
          queue,    \* holds that wait
          holders,  \* holds that have been granted and are not gone
          gone,     \* holds that were released, or lost with their session
          token,    \* token[h]: the token that h was granted with, if any
          carries,  \* carries[h]: the token that the process of h writes with, if any
          seen,     \* the highest token that the resource has seen
          \* For the laws alone: no step depends on these.
          older,    \* <<h, k>>: h was granted by an earlier decree than k
          landed,   \* the holds of which a write has landed
          followed  \* <<h, k>>: a write of k has landed after a write of h

lock     == <<position, queue, holders, gone, token, older>>
resource == <<seen, landed, followed>>
vars     == <<lock, carries, resource>>

TypeOK == /\ position \in Slot
          /\ queue \subseteq Hold
          /\ holders \subseteq Hold
          /\ gone \subseteq Hold
          /\ token \in [Hold -> SUBSET Slot]
          /\ carries \in [Hold -> SUBSET Slot]
          /\ seen \in Slot
          /\ older \subseteq Hold \X Hold
          /\ landed \subseteq Hold
          /\ followed \subseteq Hold \X Hold

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* These may all hold the lock together.
MayShare(H) == \A h, k \in H : h = k \/ {h, k} \subseteq Shared

\* Each decree has a later slot than the one before.
Follows(s, before) == before < s

\* A hold may be asked for once.
MayAcquire(h) == h \notin gone \cup holders \cup queue

\* The resource takes a write that carries a token not below any it has seen.
Takes(t) == seen <= t

\* What the resource remembers of a write.
SeenAfter(t) == IF seen < t THEN t ELSE seen

-----------------------------------------------------------------------------

Init == /\ queue = {} /\ holders = {} /\ gone = {} /\ older = {} /\ landed = {} /\ followed = {}
        /\ \A h \in Hold : token[h] = {} /\ carries[h] = {}

\* The holds that were ever granted.
Granted == {h \in Hold : token[h] # {}}

\* A decree that leaves the queue q and the holders H lets any of q in that may share the lock
\* with H. Their token is the decree's slot.
Grant(q, H) ==
  LET new == q \ queue'
  IN /\ Follows(position', position)
     /\ queue' \subseteq q
     /\ holders' = H \cup new
     /\ new # {} => MayShare(H \cup new)
     /\ \A h \in Hold : token'[h] = IF h \in new THEN {position'} ELSE token[h]
     /\ older' = older \cup (Granted \X new)

Acquire(h) ==
  /\ MayAcquire(h)
  /\ Grant(queue \cup {h}, holders)
  /\ UNCHANGED <<gone, carries, resource>>

\* Any holds go: they are given back or broken, or their session has expired.
Release ==
  /\ gone \subseteq gone'
  /\ Grant(queue \ gone', holders \ gone')
  /\ UNCHANGED <<carries, resource>>

\* The process that asked for h hears, perhaps late, that it was granted.
Hear(h) ==
  /\ carries' = [carries EXCEPT ![h] = token[h]]
  /\ UNCHANGED <<lock, resource>>

\* A write of a process that once heard of its grant reaches the resource, which takes it.
Write(h, t) ==
  /\ t \in carries[h]
  /\ Takes(t)
  /\ seen' = SeenAfter(t)
  /\ landed' = landed \cup {h}
  /\ followed' = followed \cup (landed \X {h})
  /\ UNCHANGED <<lock, carries>>

Next == \/ \E h \in Hold : Acquire(h)
        \/ Release
        \/ \E h \in Hold : Hear(h)
        \/ \E h \in Hold, t \in Slot : Write(h, t)

Spec == Init /\ [][Next]_vars /\ []TypeOK

-----------------------------------------------------------------------------

\* A lock has at most one exclusive holder, and no other beside it.
ONE_HOLDER == \A h, k \in holders : h = k \/ {h, k} \subseteq Shared

\* Each grant carries a larger token than all before.
TOKEN_GROWS == \A <<h, k>> \in older : \A t \in token[h], u \in token[k] : t < u

\* No write of a stale holder lands after a newer holder's write.
FENCED == \A <<h, k>> \in followed : <<k, h>> \notin older
=============================================================================
