---------------------------- MODULE RepeatedRuns ----------------------------
(***************************************************************************)
(* Run again: requests and retries, added to Runs.                         *)
(*                                                                         *)
(* In Runs a finished firing is never claimed again. Here it is, but only  *)
(* on request. An operator makes a request; so does a failure that has     *)
(* retries left, in the decree of its outcome. At most one request waits   *)
(* for a firing. All instances hear of it and claim it, perhaps very late. *)
(* A claim names its request, and the first one uses it up. So a late      *)
(* claim begins nothing, nor does that of a scheduler, which names none.   *)
(*                                                                         *)
(* A claim that names an ended run by its token is a Request and a         *)
(* ClaimAgain in one decree. The pause before a retry is the instances'    *)
(* business, and no law depends on it.                                     *)
(***************************************************************************)
EXTENDS Runs

CONSTANT MaxRetries \* how often a failure is retried, until an operator asks again

VARIABLES waiting,  \* waiting[f]: the index of the request that waits for f, or 0
          retried,  \* retried[f]: the number of the retry that f's run is, or 0
          requests, \* all requests ever, in order: [firing, retry, forced, after]
          used      \* the indices that claims have named with success, in order

more    == <<waiting, retried, requests, used>>
allVars == <<vars, more>>

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* A remembered run may be requested unless it has a runner; a success only by force.
MayRepeat(r, force) == r.state # "claimed" /\ (r.state = "succeeded" => force)

\* What is not remembered may be requested if it cannot have been run.
MayBeNew(f) == NeverRun(f)

\* A claim that names the request i gets the firing f: if that request waits.
Grants(f, i) == waiting[f] = i

\* What waits for f after a claim that names no request: nothing, since f runs now.
LeftWaiting(f) == 0

\* The number of the retry after such a claim: a take-over keeps it.
KeptRetry(f) == IF waiting[f] = 0 THEN retried[f] ELSE requests[waiting[f]].retry

-----------------------------------------------------------------------------

\* At first nothing is requested.
RepeatedInit == /\ Init
                /\ waiting = [f \in Firing |-> 0]
                /\ retried = [f \in Firing |-> 0]
                /\ requests = << >>
                /\ used = << >>

\* A new request waits for f, in the place of any other.
Add(f, retry, force) ==
  /\ requests' = Append(requests, [firing |-> f, retry |-> retry, forced |-> force,
                                   after |-> Len(finished')])
  /\ waiting' = [waiting EXCEPT ![f] = Len(requests) + 1]
  /\ UNCHANGED <<retried, used>>

\* An operator asks for a run of f.
Request(f, force) ==
  /\ ~paused
  /\ IF f \in known THEN MayRepeat(runs[f], force) ELSE MayBeNew(f)
  /\ UNCHANGED vars
  /\ Add(f, 0, force)

\* An operator cancels what waits for f.
Cancel(f) ==
  /\ waiting' = [waiting EXCEPT ![f] = 0]
  /\ UNCHANGED <<vars, retried, requests, used>>

\* A session claims a request that it has heard of, at any time since.
ClaimAgain(s, i) ==
  LET f == requests[i].firing
      t == position + 1
      n == IF f \in known THEN runs[f].attempt + 1 ELSE 1
  IN /\ s \notin ended
     /\ ~HeldBack(f)
     /\ s \in Alone => InTheWay(f) = {}
     /\ Grants(f, i)
     /\ runs' = With(f, [state |-> "claimed", session |-> s, token |-> t, attempt |-> n])
     /\ claims' = Append(claims, [firing |-> f, session |-> s, token |-> t, back |-> FALSE])
     /\ known' = known \cup {f}
     /\ position' = t
     /\ waiting' = [waiting EXCEPT ![f] = 0]
     /\ retried' = [retried EXCEPT ![f] = requests[i].retry]
     /\ used' = Append(used, i)
     /\ UNCHANGED <<ended, horizon, paused, finished, requests>>

\* A session claims f as in Runs.
PlainClaim(s, f) ==
  /\ Claim(s, f)
  /\ waiting' = [waiting EXCEPT ![f] = LeftWaiting(f)]
  /\ retried' = [retried EXCEPT ![f] = KeptRetry(f)]
  /\ UNCHANGED <<requests, used>>

\* A run ends. If it has failed and has retries left, the next one is requested.
FinishOrRetry(i, o) ==
  LET f == claims[i].firing
  IN /\ Finish(i, o)
     /\ IF o = "failed" /\ retried[f] < MaxRetries
        THEN Add(f, retried[f] + 1, FALSE)
        ELSE UNCHANGED more

RepeatedNext ==
  \/ \E f \in Firing : \/ \E force \in BOOLEAN : Request(f, force)
                       \/ Cancel(f)
                       \/ \E s \in Session : PlainClaim(s, f)
                       \/ waiting[f] = 0 /\ Forget(f) /\ UNCHANGED more
  \/ \E s \in Session : \/ \E i \in 1 .. Len(requests) : ClaimAgain(s, i)
                        \/ End(s) /\ UNCHANGED more
  \/ \E i \in 1 .. Len(claims), o \in {"succeeded", "failed"} : FinishOrRetry(i, o)
  \/ Turn /\ UNCHANGED more

RepeatedSpec == RepeatedInit /\ [][RepeatedNext]_allVars

-----------------------------------------------------------------------------

\* The outcomes of the claim that was the newest of its firing until the new claim j.
Before(j) == {i \in 1 .. Len(finished) :
                /\ finished[i].firing = claims'[j].firing
                /\ \A k \in 1 .. Len(claims) :
                     claims[k].firing = finished[i].firing => claims[k].token <= finished[i].token}

\* A finished firing begins again only for a request that was made with its outcome, or later.
AGAIN_ONLY_ON_REQUEST ==
  [][\A j \in Len(claims) + 1 .. Len(claims') : \A i \in Before(j) :
       Len(used') > Len(used) /\ requests[used'[Len(used')]].after >= i]_allVars

\* After a success, that request is forced.
SUCCESS_NEEDS_FORCE ==
  [][\A j \in Len(claims) + 1 .. Len(claims') : \A i \in Before(j) :
       finished[i].outcome = "succeeded" =>
         Len(used') > Len(used) /\ requests[used'[Len(used')]].forced]_allVars

\* A request begins one run.
REQUEST_USED_ONCE == \A i, j \in 1 .. Len(used) : used[i] = used[j] => i = j

\* Between two requests of operators, a firing has no more retries than it may.
RETRIES ==
  \A i \in 1 .. Len(requests) :
    LET same(k) == requests[k].firing = requests[i].firing
    IN Cardinality({j \in 1 .. i : /\ same(j)
                                   /\ \A k \in j .. i : same(k) => requests[k].retry > 0}) <= MaxRetries
=============================================================================
