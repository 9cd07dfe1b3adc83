------------------------------- MODULE DueWork -------------------------------
(***************************************************************************)
(* Each firing of a job is run, or is shown as missed or failed with its   *)
(* true cause.                                                             *)
(*                                                                         *)
(* Runs and RepeatedRuns say what must not happen. This module says what   *)
(* must. An instance in which the job is scheduled declares the schedule,  *)
(* and its timer claims each firing. One waiting request tells it what     *)
(* else is due: a retry, an abandoned run, or a firing to make up. Each of *)
(* these goes the same way: claim, call, report. Nothing is written when a *)
(* firing is missed. That follows from the stored schedule, its gaps and   *)
(* the stored runs.                                                        *)
(*                                                                         *)
(* Time is a counter, and each of its values may be a firing. It advances  *)
(* only when the instances have done what they can. Whatever delays them   *)
(* beyond that is a fault. The faults are finite in number, and all        *)
(* other steps are fair; but nobody has to start an instance or to resume  *)
(* the job. The variable truth records what really kept a firing from      *)
(* running. Only the laws read it.                                         *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS Instance, Nobody,
          Last,       \* the last time
          OldTimes,   \* the firings of the schedule "old", which is stored at first
          NewTimes,   \* those of "new", which a deployment may bring
          Modes,      \* how an instance may start: "old", "new", "off" (cron "-"), "unscheduled"
          Led,        \* whether only the leader of an election runs the job
          CatchUps,   \* some of "none", "recent", "last" and "all", which stands for a duration
          Recent,     \* how late a firing may be for "recent"
          MaxRetries,
          Room,       \* how many runs of all jobs are stored
          Faults,     \* the kinds of faults that happen
          MostFaults

VARIABLES now, catchUp, faults,
          mode,    \* mode[i]: one of Modes, or "down"
          session, \* session[i]: the mode that the cluster has accepted of i, or "none"
          leader,
          timer,   \* timer[i]: the newest firing that i has yet to claim, or 0
          call,    \* call[i]: the firing for which i has a thread, and how far that is
          hung,    \* the instances with a hung thread that has no run of this job
          ahead,   \* the instances whose clock is a whole firing ahead
          away,    \* whether the cluster has no majority, or the database is down
          asleep,  \* whether the waiting request waits
          db,      \* what is stored: the job, and the commits of its calls
          standby, \* the copies of db to which a failover may go back: none or one
          truth

process == <<mode, session, leader, timer, call>>
world   == <<hung, ahead, away, standby>>
vars    == <<now, catchUp, faults, process, world, asleep, db, truth>>

Firing    == 1 .. Last
Schedules == {"old", "new"}
Idle      == [firing |-> 0, state |-> "none"]
Times(m)  == CASE m = "old" -> OldTimes [] m = "new" -> NewTimes [] OTHER -> {}
Max(S)    == CHOOSE x \in S : \A y \in S : y <= x
Min(S)    == CHOOSE x \in S : \A y \in S : x <= y
In(S)     == {f \in Firing : db.run[f] \in S}
Stored    == Firing \ In({"none"})
Add(causes, F, more) == [f \in Firing |-> IF f \in F THEN causes[f] \cup more ELSE causes[f]]

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* Only an instance in which the job is scheduled stands in the election.
Stands(m) == m \in Schedules

\* Hung calls do not count against the limit of calls.
HasThread(i) == TRUE

\* Only "-" turns a job off. An instance without scheduling says nothing of the schedule.
TurnsOff(m) == m = "off"

\* The firings of these gaps are never made up.
Wanted == {"paused", "off"}

\* The waiting request is answered when a firing becomes due, although no command was applied.
WakesByTime == TRUE

\* A claim ahead of the cluster's clock is refused.
IsInTime(f) == f <= now

\* A timer's claim gets a firing that has no run.
IsFree(f) == db.run[f] = "none" /\ f > db.forgotten

\* A claim without an answer may have been applied. Who drops it for a newer firing gives the run back.
Dropped == "abandoned"

\* A call has succeeded if its transaction has committed.
Verdict(state) == IF state = "committed" THEN "succeeded" ELSE "failed"

\* A call is reported when its thread has ended.
Ended == {"committed", "threw", "rolledBack"}

\* A new schedule counts from its first refusal, but not from before the old one's newest run.
NewSince == Max({Min(db.refused \cup {now})} \cup Stored)

\* The missed firings of the schedule before it stay in sight.
OldThrough == now

\* A full history takes from the job with most runs.
TakesOwn == Cardinality(Stored) > db.others

\* A database that has lost commits keeps all that is left.
AfterLoss(copy) == copy

-----------------------------------------------------------------------------
\* What follows from the stored state.

\* The firings so far of the stored schedule; and with those of the one before.
Current == {f \in Times(db.schedule) : db.since < f /\ f <= now}
Known   == Current \cup {f \in OldTimes : f <= db.oldThrough}

Missed == {f \in Known : db.run[f] = "none" /\ f > db.forgotten}

\* If several causes apply, the first is told.
Causes   == <<"paused", "off", "no instance", "still running", "no majority">>
Cause(f) == IF db.gaps[f] = {} THEN "not claimed" ELSE Causes[Min({n \in 1 .. 5 : Causes[n] \in db.gaps[f]})]

\* Whether catchUp asks for the firing f of the set F, which was left out for these causes.
Asks(f, F, causes) ==
  CASE catchUp = "none"   -> FALSE
    [] catchUp = "recent" -> f = Max(F) /\ now - f <= Recent /\ "still running" \notin causes
    [] catchUp = "last"   -> f = Max(F)
    [] catchUp = "all"    -> TRUE

ToMakeUp == {f \in Missed \cap Current : db.gaps[f] \cap Wanted = {} /\ Asks(f, Current, db.gaps[f])}

\* What the waiting request tells. Firings are made up one at a time, the oldest first.
Due == IF db.paused THEN {}
       ELSE db.retries \cup In({"abandoned"}) \cup (IF ToMakeUp = {} THEN {} ELSE {Min(ToMakeUp)})

-----------------------------------------------------------------------------

\* At first one instance has declared the old schedule, and has stopped or is still there.
Init ==
  /\ now = 0 /\ catchUp \in CatchUps /\ faults = 0
  /\ \E first \in {CHOOSE i \in Instance : TRUE}, m \in {"old", "down"} :
       /\ mode = [i \in Instance |-> IF i = first THEN m ELSE "down"]
       /\ session = [i \in Instance |-> IF mode[i] = "down" THEN "none" ELSE m]
  /\ leader = Nobody
  /\ timer = [i \in Instance |-> 0]
  /\ call = [i \in Instance |-> Idle]
  /\ hung = {} /\ ahead = {} /\ away = FALSE /\ standby = {} /\ asleep = TRUE
  /\ db = [schedule |-> "old", since |-> 0, oldThrough |-> 0, refused |-> {}, paused |-> FALSE,
           gaps |-> [f \in Firing |-> {}], run |-> [f \in Firing |-> "none"], retries |-> {},
           failures |-> [f \in Firing |-> 0], successes |-> [f \in Firing |-> 0],
           forgotten |-> 0, others |-> 0, committed |-> {}]
  /\ truth = [schedule |-> "old", due |-> {}, skipped |-> {}, causes |-> [f \in Firing |-> {}]]

Up           == {i \in Instance : mode[i] # "down"}
Declared     == {i \in Up : session[i] # "none"}
Differs(i)   == mode[i] \in Schedules /\ \E j \in Instance : session[j] \in Schedules \ {mode[i]}
Runner(i)    == i \in Declared /\ mode[i] \in Schedules /\ (Led => leader = i)
IsRunning    == In({"claimed"}) # {}
MayBegin(i, f) == Runner(i) /\ ~db.paused /\ IsInTime(f) /\ call[i] = Idle /\ ~IsRunning

CanDeclare(i) == ~away /\ i \in Up \ Declared /\ (Differs(i) => db.refused = {})
CanLead(i)    == ~away /\ Led /\ leader = Nobody /\ i \in Declared /\ Stands(mode[i])
CanFire(i)    == ~away /\ timer[i] # 0 /\ HasThread(i) /\ call[i].state # "unanswered"
CanTake(i, f) == ~away /\ ~asleep /\ f \in Due /\ HasThread(i) /\ MayBegin(i, f)

\* Whether an instance has work that it would finish before the next firing, unless it is slow.
IsBusy == \E i \in Up : \/ \E f \in Firing : CanTake(i, f)
                        \/ ~away /\ call[i].state \in Ended \cup {"working", "unanswered"}

\* Instances start one at a time, between the firings. No deployment goes back to the old schedule.
Start(i, m) ==
  /\ mode[i] = "down" /\ session[i] = "none"
  /\ m = "old" => truth.schedule = "old" /\ \A j \in Instance : mode[j] # "new"
  /\ \A j \in Instance : ~CanDeclare(j) /\ ~CanFire(j) /\ (mode[j] = "old" /\ m = "new" => j \in Declared)
  /\ mode' = [mode EXCEPT ![i] = m]
  /\ UNCHANGED <<now, faults, session, leader, timer, call, world, db, truth>>

\* It declares the job. That is refused while a session has another schedule.
Declare(i) ==
  /\ CanDeclare(i)
  /\ IF Differs(i)
     THEN db' = [db EXCEPT !.refused = {now}] /\ UNCHANGED <<session, truth>>
     ELSE /\ session' = [session EXCEPT ![i] = mode[i]]
          /\ IF mode[i] \in Schedules \ {db.schedule}
             THEN /\ db' = IF db.schedule = "none"
                           THEN [db EXCEPT !.schedule = mode[i], !.since = now]
                           ELSE [db EXCEPT !.schedule = mode[i], !.since = NewSince, !.oldThrough = OldThrough]
                  /\ truth' = [truth EXCEPT !.schedule = mode[i],
                                            !.due = @ \cup {f \in truth.skipped : \A g \in Stored : g < f}]
             ELSE UNCHANGED <<db, truth>>
  /\ UNCHANGED <<now, faults, mode, leader, timer, call, world>>

Lead(i) ==
  /\ CanLead(i)
  /\ leader' = i
  /\ UNCHANGED <<now, faults, mode, session, timer, call, world, db, truth>>

\* The session of an instance that is down ends, and its run is abandoned.
Expire(i) ==
  /\ ~away /\ mode[i] = "down" /\ session[i] # "none"
  /\ session' = [session EXCEPT ![i] = "none"]
  /\ leader' = IF leader = i THEN Nobody ELSE leader
  /\ db' = IF call[i] = Idle THEN db ELSE [db EXCEPT !.run[call[i].firing] = "abandoned"]
  /\ call' = [call EXCEPT ![i] = Idle]
  /\ UNCHANGED <<now, faults, mode, timer, world, truth>>

\* Why the job cannot run now, if these are the instances and Off says which of them turn it off.
Obstacles(instances, Off(_)) ==
  LET none == \A i \in instances : mode[i] \notin Schedules
  IN {c \in {Causes[n] : n \in 1 .. 5} :
        CASE c = "paused"        -> db.paused
          [] c = "off"           -> none /\ \E i \in instances \cap Declared : Off(mode[i])
          [] c = "no instance"   -> none
          [] c = "no majority"   -> away
          [] c = "still running" -> IsRunning}

\* Time advances, and the timers fire. The gaps are those that the cluster will have stored once it is back
\* and the sessions of stopped instances have ended: it knows when it last heard of each.
Tick ==
  LET t       == now + 1
      Sees(i) == IF i \in ahead THEN t + 1 ELSE t
      skipped == t \in NewTimes /\ \E i \in Up : mode[i] = "new" /\ truth.schedule = "old"
      absent  == \/ ahead # {}
                 \/ Led /\ leader \in Instance \ Up
                 \/ skipped
      causes  == Obstacles(Up, LAMBDA m : m = "off")
                   \cup (IF absent THEN {"not claimed"} ELSE {})
                   \cup (IF \A i \in Declared : mode[i] \notin Schedules THEN {"no instance"} ELSE {})
  IN /\ now < Last
     /\ \A i \in Instance : ~CanDeclare(i) /\ ~CanLead(i) /\ ~CanFire(i)
     /\ now' = t
     /\ timer' = [i \in Instance |-> IF Sees(i) \in Times(mode[i]) THEN Sees(i) ELSE timer[i]]
     /\ db' = [db EXCEPT !.gaps[t] = Obstacles(Declared, TurnsOff)]
     /\ truth' = [truth EXCEPT !.due = @ \cup ({t} \cap Times(truth.schedule)),
                               !.skipped = IF skipped THEN @ \cup {t} ELSE @,
                               !.causes[t] = causes]
     /\ UNCHANGED <<mode, session, leader, call, world>>

\* The cluster grants f to i. If the history is full, another run makes room.
Grant(i, f, state) ==
  LET claimed == [db EXCEPT !.run[f] = "claimed", !.retries = @ \ {f}]
      old     == In({"succeeded", "failed"}) \ db.retries
  IN /\ call' = [call EXCEPT ![i] = [firing |-> f, state |-> state]]
     /\ db' = IF f \in Stored \/ Cardinality(Stored) + db.others < Room THEN claimed
              ELSE IF TakesOwn /\ old # {}
                   THEN [claimed EXCEPT !.run[Min(old)] = "none", !.forgotten = Max({@, Min(old)})]
                   ELSE [claimed EXCEPT !.others = @ - 1]

\* A timer claims its firing. The times of the stored runs tell later that one was in the way.
Fire(i, state) ==
  LET f == timer[i]
  IN /\ CanFire(i)
     /\ timer' = [timer EXCEPT ![i] = 0]
     /\ IF MayBegin(i, f) /\ IsFree(f)
        THEN Grant(i, f, state) /\ UNCHANGED truth
        ELSE /\ state = "working"
             /\ UNCHANGED call
             /\ IF IsRunning /\ IsFree(f) /\ IsInTime(f)
                THEN /\ db' = [db EXCEPT !.gaps = Add(@, {f}, {"still running"})]
                     /\ truth' = [truth EXCEPT !.causes = Add(@, {f}, {"still running"})]
                ELSE UNCHANGED <<db, truth>>
     /\ UNCHANGED <<now, mode, session, leader, world>>

\* An instance claims what the waiting request has told.
Take(i, f) ==
  /\ CanTake(i, f)
  /\ Grant(i, f, "working")
  /\ UNCHANGED <<now, faults, mode, session, leader, timer, world, truth>>

\* A claim that had no answer is sent again, unless a newer firing has taken its place.
AskAgain(i) ==
  /\ ~away /\ i \in Up /\ call[i].state = "unanswered"
  /\ IF timer[i] = 0
     THEN call' = [call EXCEPT ![i].state = "working"] /\ UNCHANGED db
     ELSE call' = [call EXCEPT ![i] = Idle] /\ db' = [db EXCEPT !.run[call[i].firing] = Dropped]
  /\ UNCHANGED <<now, faults, mode, session, leader, timer, world, truth>>

Becomes(i, from, to) == i \in Up /\ call[i].state = from /\ call' = [call EXCEPT ![i].state = to]

\* The call's transaction commits; FiringRows shows that it does so once. A hung call is interrupted by its
\* timeout or by an operator, and its thread ends without a commit.
Work(i) ==
  /\ \/ Becomes(i, "working", "committed") /\ db' = [db EXCEPT !.committed = @ \cup {call[i].firing}]
     \/ Becomes(i, "hung", "interrupted") /\ UNCHANGED db
     \/ Becomes(i, "interrupted", "threw") /\ UNCHANGED db
  /\ UNCHANGED <<now, faults, mode, session, leader, timer, world, truth>>

Finished(f, verdict) ==
  IF verdict = "succeeded" THEN [db EXCEPT !.run[f] = verdict, !.successes[f] = @ + 1]
  ELSE [db EXCEPT !.run[f] = verdict, !.failures[f] = @ + 1,
                  !.retries = IF db.failures[f] < MaxRetries THEN @ \cup {f} ELSE @]

\* The instance reports the outcome, until it has an answer. A failure with retries left stores the next.
Report(i) ==
  /\ ~away /\ i \in Up /\ call[i].state \in Ended
  /\ db' = Finished(call[i].firing, Verdict(call[i].state))
  /\ call' = [call EXCEPT ![i] = IF @.state = "interrupted" THEN [@ EXCEPT !.state = "reported"] ELSE Idle]
  /\ UNCHANGED <<now, faults, mode, session, leader, timer, world, truth>>

\* An operator frees by force the run of a thread that does not end.
Force(i) ==
  /\ ~away /\ i \in Up /\ call[i].state = "interrupted"
  /\ db' = Finished(call[i].firing, "failed")
  /\ call' = [call EXCEPT ![i] = Idle]
  /\ hung' = hung \cup {i}
  /\ UNCHANGED <<now, faults, mode, session, leader, timer, ahead, away, standby, truth>>

ComeBack ==
  /\ away /\ away' = FALSE
  /\ UNCHANGED <<now, faults, process, hung, ahead, standby, db, truth>>

Resume ==
  /\ ~away /\ db.paused /\ db' = [db EXCEPT !.paused = FALSE]
  /\ UNCHANGED <<now, faults, process, world, truth>>

-----------------------------------------------------------------------------
\* The faults. A pause counts as one, so that there are only so many.

Counts(kind) == kind \in Faults /\ faults < MostFaults /\ faults' = faults + 1
Fault(kind)  == Counts(kind) /\ UNCHANGED now

\* A fault between a firing and its claim leaves no gap: all that can be said is that nobody claimed it.
Disturbs == truth' = [truth EXCEPT !.causes = Add(@, {timer[i] : i \in Instance}, {"not claimed"})]

Stop(i) ==
  /\ Fault("stop") /\ i \in Up /\ Disturbs
  /\ mode' = [mode EXCEPT ![i] = "down"]
  /\ timer' = [timer EXCEPT ![i] = 0]
  /\ hung' = hung \ {i} /\ ahead' = ahead \ {i}
  /\ UNCHANGED <<session, leader, call, away, standby, db>>

GoAway ==
  /\ Fault("outage") /\ ~away /\ away' = TRUE /\ Disturbs
  /\ UNCHANGED <<process, hung, ahead, standby, db>>

Pause ==
  /\ Fault("pause") /\ ~away /\ ~db.paused /\ db' = [db EXCEPT !.paused = TRUE] /\ Disturbs
  /\ UNCHANGED <<process, world>>

\* A call throws, is rolled back without an exception, or hangs.
GoWrong(i, how) ==
  /\ Fault(how) /\ Becomes(i, "working", how) /\ call[i].firing \notin db.committed
  /\ UNCHANGED <<mode, session, leader, timer, world, db, truth>>

\* A call of another job hangs for ever.
HangElsewhere(i) ==
  /\ Fault("hung") /\ i \in Up \ hung /\ hung' = hung \cup {i}
  /\ UNCHANGED <<process, ahead, away, standby, db, truth>>

RunAhead(i) ==
  /\ Fault("clock") /\ i \in Up \ ahead /\ ahead' = ahead \cup {i}
  /\ UNCHANGED <<process, hung, away, standby, db, truth>>

\* Another job fills the history.
Crowd ==
  /\ Fault("crowd") /\ db.others = 0 /\ db' = [db EXCEPT !.others = Room - Cardinality(Stored)]
  /\ UNCHANGED <<process, world, truth>>

\* The database's standby receives nothing from here on.
Lag ==
  /\ Fault("failover") /\ standby = {} /\ standby' = {[db |-> db, at |-> now]}
  /\ UNCHANGED <<process, hung, ahead, away, db, truth>>

\* It takes over. All sessions end, so their calls cannot commit. The time that it has lost is a gap.
FailOver(copy) ==
  LET lost == copy.at + 1 .. now
      gap  == IF copy.db.paused THEN {"paused"} ELSE {"no majority"}
      left == [copy.db EXCEPT !.run = [f \in Firing |-> IF @[f] = "claimed" THEN "abandoned" ELSE @[f]],
                              !.gaps = Add(@, lost, gap)]
  IN /\ db' = AfterLoss(left)
     /\ standby' = {}
     /\ session' = [i \in Instance |-> "none"] /\ leader' = Nobody
     /\ call' = [i \in Instance |-> Idle] /\ timer' = [i \in Instance |-> 0]
     /\ truth' = [truth EXCEPT !.causes = Add(Add(@, lost, gap), {copy.at} \cup {timer[i] : i \in Instance},
                                              {"not claimed"})]
     /\ UNCHANGED <<now, faults, mode, hung, ahead, away>>

-----------------------------------------------------------------------------

\* The steps that are taken if they can be.
Duty ==
  \/ ~IsBusy /\ Tick /\ UNCHANGED faults
  \/ ComeBack
  \/ \E i \in Instance : \/ Declare(i) \/ Lead(i) \/ Expire(i) \/ AskAgain(i) \/ Work(i) \/ Report(i)
                         \/ Fire(i, "working") /\ UNCHANGED faults
                         \/ \E f \in Firing : Take(i, f)

\* The steps that may never be taken.
Chance ==
  \/ IsBusy /\ Counts("slow") /\ Tick
  \/ GoAway \/ Pause \/ Resume \/ Crowd \/ Lag \/ \E copy \in standby : FailOver(copy)
  \/ \E i \in Instance : \/ Stop(i) \/ Force(i) \/ HangElsewhere(i) \/ RunAhead(i)
                         \/ Fault("no answer") /\ Fire(i, "unanswered")
                         \/ \E m \in Modes : Start(i, m)
                         \/ \E how \in {"threw", "rolledBack", "hung"} : GoWrong(i, how)

\* The waiting request waits while nothing is due. A change of the job wakes it, and so does a firing.
News == <<db.run, db.retries, db.paused, db.schedule, session>>
Waits == /\ UNCHANGED catchUp
         /\ asleep' = (Due' = {} \/ (asleep /\ News' = News /\ ~(now' # now /\ WakesByTime)))

Next == (Duty \/ Chance) /\ Waits

\* No step can be repeated for ever, so one condition of fairness is enough for all.
Spec == Init /\ [][Next]_vars /\ WF_vars(Duty /\ Waits)

-----------------------------------------------------------------------------

\* Whether the job is not paused, and an instance with its schedule is up.
Served == ~db.paused /\ \E i \in Up : mode[i] = truth.schedule

\* Whether the firing f is one that catchUp promises to make up.
Promised(f) ==
  LET F == truth.due \cap Times(truth.schedule)
  IN f \in F /\ truth.causes[f] \cap {"paused", "off"} = {} /\ Asks(f, F, truth.causes[f])

\* What is shown of f is true, and nothing that can still be done for f is left undone.
Settled(f) ==
  CASE db.run[f] = "succeeded" -> f \in db.committed
    [] db.run[f] = "failed"    -> f \notin db.committed /\ (Served => db.failures[f] > MaxRetries)
    [] db.run[f] = "abandoned" -> ~Served
    [] db.run[f] = "claimed"   -> FALSE
    [] db.run[f] = "none"      -> \/ f \in db.committed
                                  \/ f \in Missed /\ Cause(f) \in truth.causes[f] /\ ~(Served /\ Promised(f))

\* In the end each firing is run, or is shown as missed or failed with its true cause.
RUN_OR_SHOWN == <>[](now = Last /\ \A f \in truth.due : Settled(f))

\* A missed firing that no timer is about to claim never shows a cause that did not apply.
TRUE_CAUSE == \A f \in Missed \cap truth.due : Cause(f) \in truth.causes[f] \/ \E i \in Instance : timer[i] = f

\* A run that is shown as a success has committed.
SUCCESS_IS_COMMITTED == In({"succeeded"}) \subseteq db.committed

\* A firing succeeds once.
ONE_SUCCESS == \A f \in Firing : db.successes[f] <= 1

\* No retry runs beside the thread of an earlier attempt, unless an operator has forced that.
NOT_BESIDE_ITSELF == \A i, j \in Up : i # j /\ call[i] # Idle => call[i].firing # call[j].firing

\* No firing runs before its time, nor one from while the job was turned off, nor a skipped one for which the
\* old schedule has run.
ONLY_WHAT_IS_DUE ==
  \A f \in Stored : /\ f <= now
                    /\ "off" \notin truth.causes[f]
                    /\ f \in truth.skipped => f \in truth.due
=============================================================================
