----------------------------- MODULE TimedHolds -----------------------------
(***************************************************************************)
(* One exclusive lock whose holds have an end time, as ShedLock's row has. *)
(*                                                                         *)
(* A session asks for such a hold, but does not own it: the hold lasts     *)
(* until its end time, whatever becomes of the session. A request says how *)
(* long the hold lasts from its grant. The same request with a longer time *)
(* extends it, and unlocking shortens it for good. Nothing here starts     *)
(* again with a new president: the end time is replicated state.           *)
(*                                                                         *)
(* A request that was sent may arrive at any later time, and any number of *)
(* times. Its process counts from the moment at which it first sent it.    *)
(*                                                                         *)
(* Assumed: the nodes' wall clocks, which date the decrees, agree. If one  *)
(* is ahead, holds end that much too early. Fencing tokens are those of    *)
(* Locks, and do not depend on clocks.                                     *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS Hold,     \* the holds that will be asked for, each by its own process and session
          Nobody,
          Least,    \* lockAtLeastFor
          Most,     \* lockAtMostFor
          Longer,   \* what an extension asks for
          LastTime  \* when a model ends

VARIABLES now,
          holder,   \* the hold that has the lock, or Nobody
          since,    \* when it was granted
          until,    \* its end time
          unlocked, \* whether its process has unlocked it
          usedUp,   \* holds that have ended, or were refused
          ended,    \* holds whose session has ended
          step,     \* step[h]: what the process of h does
          sent,     \* sent[h]: when it first asked
          asked,    \* asked[h]: the times that its requests name
          sure      \* sure[h]: the longest of them that was confirmed

lock    == <<holder, since, until, unlocked, usedUp>>
process == <<step, sent, asked, sure>>
vars    == <<now, lock, ended, process>>

\* What the variables may hold.
TypeOK == /\ {now, since, until} \subseteq Nat
          /\ holder \in Hold \cup {Nobody}
          /\ unlocked \in BOOLEAN
          /\ usedUp \cup ended \subseteq Hold
          /\ step \in [Hold -> {"idle", "asks", "refused", "works", "unlocks", "done"}]
          /\ sent \in [Hold -> Nat]
          /\ asked \in [Hold -> SUBSET {Most, Longer}]
          /\ sure \in [Hold -> {0, Most, Longer}]

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* The hold that has the lock still, if a decree comes now.
Current == IF holder # Nobody /\ now < until THEN holder ELSE Nobody

\* A repeated request never shortens its hold: it may be older than an extension.
Extended(time) == IF since + time > until THEN since + time ELSE until

\* Nor does it lengthen a hold that was unlocked.
MayExtend == ~unlocked

\* A refused name is used up: a late copy of the request must not get a lock that nobody would unlock.
Refused(h) == {h}

\* Unlocking keeps the lock for the least time.
Shortened == IF since + Least < until THEN since + Least ELSE until

\* Only the holder's own unlock counts. One that was taken over changes nothing.
Unlocks(h) == holder = h

\* The end of a session leaves the hold.
Outlasts(h) == TRUE

-----------------------------------------------------------------------------

Init == /\ now = 0
        /\ holder = Nobody
        /\ since = 0
        /\ until = 0
        /\ unlocked = FALSE
        /\ usedUp = {}
        /\ ended = {}
        /\ step = [h \in Hold |-> "idle"]
        /\ sent = [h \in Hold |-> 0]
        /\ asked = [h \in Hold |-> {}]
        /\ sure = [h \in Hold |-> 0]

Tick == /\ now < LastTime
        /\ now' = now + 1
        /\ UNCHANGED <<lock, ended, process>>

\* A process sends its request for the lock.
Ask(h) ==
  /\ step[h] = "idle"
  /\ step' = [step EXCEPT ![h] = "asks"]
  /\ sent' = [sent EXCEPT ![h] = now]
  /\ asked' = [asked EXCEPT ![h] = {Most}]
  /\ UNCHANGED <<now, lock, ended, sure>>

\* A process that works sends the same request with a longer time.
AskLonger(h) ==
  /\ step[h] = "works"
  /\ asked' = [asked EXCEPT ![h] = @ \cup {Longer}]
  /\ UNCHANGED <<now, lock, ended, step, sent, sure>>

\* The answer that h has the lock for this time arrives, or is lost.
Confirm(h, time) ==
  \/ /\ step[h] \in {"asks", "works"}
     /\ step' = [step EXCEPT ![h] = "works"]
     /\ sure' = [sure EXCEPT ![h] = IF time > @ THEN time ELSE @]
  \/ UNCHANGED <<step, sure>>

\* A request of h is applied: it extends the hold, takes the lock (over), or is refused.
Acquire(h, time) ==
  /\ time \in asked[h]
  /\ UNCHANGED <<now, ended, sent, asked>>
  /\ IF Current = h
     THEN /\ MayExtend
          /\ until' = Extended(time)
          /\ Confirm(h, time)
          /\ UNCHANGED <<holder, since, unlocked, usedUp>>
     ELSE /\ h \notin usedUp \cup ended \cup {holder}
          /\ IF Current = Nobody
             THEN /\ holder' = h
                  /\ since' = now
                  /\ until' = now + time
                  /\ unlocked' = FALSE
                  /\ usedUp' = usedUp \cup ({holder} \ {Nobody})
                  /\ Confirm(h, time)
             ELSE /\ usedUp' = usedUp \cup Refused(h)
                  /\ step' = [step EXCEPT ![h] = IF @ = "asks" THEN "refused" ELSE @]
                  /\ UNCHANGED <<holder, since, until, unlocked, sure>>

\* The work ends, and its process sends the unlock.
Finish(h) ==
  /\ step[h] = "works"
  /\ step' = [step EXCEPT ![h] = "unlocks"]
  /\ UNCHANGED <<now, lock, ended, sent, asked, sure>>

\* An unlock is applied.
Unlock(h) ==
  /\ step[h] \in {"unlocks", "done"}
  /\ step' = [step EXCEPT ![h] = "done"]
  /\ IF Unlocks(h) THEN until' = Shortened /\ unlocked' = TRUE ELSE UNCHANGED <<until, unlocked>>
  /\ UNCHANGED <<now, holder, since, usedUp, ended, sent, asked, sure>>

\* The lock has no holder any more.
Free == /\ holder' = Nobody
        /\ usedUp' = usedUp \cup {holder}
        /\ since' = 0
        /\ until' = 0
        /\ unlocked' = FALSE

\* The president removes a hold whose end time is over.
Lapse == /\ holder # Nobody
         /\ Current = Nobody
         /\ Free
         /\ UNCHANGED <<now, ended, process>>

\* A session is expired, or closed.
Expire(h) ==
  /\ ended' = ended \cup {h}
  /\ IF holder = h /\ ~Outlasts(h) THEN Free ELSE UNCHANGED lock
  /\ UNCHANGED <<now, process>>

Next == \/ Tick
        \/ Lapse
        \/ \E h \in Hold : \/ Ask(h) \/ AskLonger(h) \/ Finish(h) \/ Unlock(h) \/ Expire(h)
                           \/ \E time \in {Most, Longer} : Acquire(h, time)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

\* Until the time that was confirmed to it, a process that works has the lock.
KEPT_AT_WORK == \A h \in Hold : (step[h] = "works" /\ now < sent[h] + sure[h]) => Current = h

\* After its work too, for the least time.
KEPT_AT_LEAST == \A h \in Hold : (sure[h] > 0 /\ now < sent[h] + Least) => Current = h

\* A process that was refused has no hold, and one that has unlocked has none beyond the least time.
NOT_LEFT_BEHIND == \A h \in Hold : holder = h => /\ step[h] # "refused"
                                                 /\ step[h] = "done" => until <= since + Least
=============================================================================
