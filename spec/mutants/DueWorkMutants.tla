--------------------------- MODULE DueWorkMutants ---------------------------
(* Rules of DueWork, broken one at a time by the configurations beside this file. *)
EXTENDS DueWork

\* Each instance that has the bean stands in the election.
AnyMode(m) == TRUE

\* All calls share one thread.
NoneHangs(i) == i \notin hung

\* An instance without scheduling counts as one with "-".
NoSchedule(m) == m \notin Schedules

\* The firings from while the job was turned off are made up.
OnlyPauses == {"paused"}

\* Only a command wakes the waiting request.
Never == FALSE

\* The instance's clock is believed.
AnyTime(f) == TRUE

\* A timer's late claim gets a firing that another instance has finished.
NotRunning(f) == db.run[f] # "claimed"

\* A claim without an answer is forgotten.
StaysClaimed == "claimed"

\* A call that returns has succeeded.
UnlessItThrew(state) == IF state = "threw" THEN "failed" ELSE "succeeded"

\* A call has failed as soon as it is interrupted.
InterruptedToo == {"committed", "threw", "rolledBack", "interrupted"}

\* A new schedule counts from when it is accepted; or from its first refusal, whatever has run since.
FromNow == now
FromTheRefusal == Min(db.refused \cup {now})

\* A new schedule leaves nothing of the old one.
Nothing == 0

\* A full history takes from the job that needs the room.
Always == TRUE

\* A database that has lost commits drops the schedule; or the retries; or has no gap for the lost time.
WithoutSchedule(copy) == [copy EXCEPT !.schedule = "none"]
WithoutRetries(copy) == [copy EXCEPT !.retries = {}]
WithoutGaps(copy) == [copy EXCEPT !.gaps = [f \in Firing |-> {}]]
=============================================================================
