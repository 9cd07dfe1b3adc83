------------------------- MODULE TimedHoldsMutants -------------------------
(* Rules of TimedHolds, broken one at a time by the configurations beside this file. *)
EXTENDS MCTimedHolds

\* The hold ends with its session.
WithTheSession(h) == FALSE

\* The request that arrives last sets the end time.
AsTheLastSays(time) == since + time

\* A request extends a hold that was unlocked.
Always == TRUE

\* A refused name may be used again.
NoName(h) == {}

\* Unlocking frees the lock at once.
AtOnce == since

\* An unlock shortens the hold of whoever has the lock.
WhoeverHolds(h) == holder # Nobody
=============================================================================
