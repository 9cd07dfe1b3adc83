------------------------------- MODULE Names -------------------------------
(***************************************************************************)
(* How processes find out that they mean different things by one name.     *)
(*                                                                         *)
(* Two applications may both have a job "cleanup", and would take each     *)
(* other's runs. Two instances of one application may have different time  *)
(* zones, and would each run the nightly job. So a session says with which *)
(* value it uses a name: its application, or its schedule and zone. The    *)
(* cluster refuses another value while a session with the first one lives. *)
(*                                                                         *)
(* A process asks once in each session, and then relies on the answer. The *)
(* names do not depend on each other, so here is only one.                 *)
(***************************************************************************)
CONSTANTS Session, Value, None

VARIABLES live,    \* the open sessions
          ended,   \* the sessions that have ended
          uses,    \* uses[s]: the value that the cluster has granted to s, or None
          asked,   \* asked[s]: the value for which s has asked last, or None
          works    \* works[s]: whether the answer to that was yes

vars == <<live, ended, uses, asked, works>>

TypeOK == /\ live \subseteq Session
          /\ ended \subseteq Session
          /\ uses \in [Session -> Value \cup {None}]
          /\ asked \in [Session -> Value \cup {None}]
          /\ works \in [Session -> BOOLEAN]

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* A value is granted unless another session uses a different one.
MayUse(s, v) == \A other \in Session \ {s} : uses[other] \in {v, None}

\* A session that is refused has given up the value that it had.
AfterRefusal(s) == None

\* A use ends with its session.
AfterEnd(s) == None

-----------------------------------------------------------------------------

Init == /\ live = {}
        /\ ended = {}
        /\ uses = [s \in Session |-> None]
        /\ asked = [s \in Session |-> None]
        /\ works = [s \in Session |-> FALSE]

Open(s) ==
  /\ s \notin live \cup ended
  /\ live' = live \cup {s}
  /\ UNCHANGED <<ended, uses, asked, works>>

\* A session asks for the first time, again after a refusal, or with a new schedule.
Use(s, v) ==
  /\ s \in live
  /\ uses' = [uses EXCEPT ![s] = IF MayUse(s, v) THEN v ELSE AfterRefusal(s)]
  /\ asked' = [asked EXCEPT ![s] = v]
  /\ works' = [works EXCEPT ![s] = MayUse(s, v)]
  /\ UNCHANGED <<live, ended>>

End(s) ==
  /\ s \in live
  /\ live' = live \ {s}
  /\ ended' = ended \cup {s}
  /\ uses' = [uses EXCEPT ![s] = AfterEnd(s)]
  /\ UNCHANGED <<asked, works>>

Next == \E s \in Session : Open(s) \/ End(s) \/ \E v \in Value : Use(s, v)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

Working == {s \in live : works[s]}

\* All live sessions that work under the name mean the same by it.
ONE_VALUE == \A s, other \in Working : asked[s] = asked[other]

\* Only a live session that works can be the reason for a refusal. So a job whose
\* schedule changes, by a deployment or in the running processes, is not left unrun.
REFUSED_FOR_CAUSE ==
  \A s \in live, v \in Value : ~MayUse(s, v) => \E other \in Working \ {s} : asked[other] # v
=============================================================================
