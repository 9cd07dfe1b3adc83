---------------------------- MODULE CausalClocks ----------------------------
(***************************************************************************)
(* What events say they happened after.                                    *)
(*                                                                         *)
(* Processes are sessions. Each has a clock in the replicated state, that  *)
(* changes by decrees, one after another: a number (Lamport's) and a       *)
(* vector, how many events of each process it knows of. To publish is to   *)
(* tick; the event carries the clock as its stamp. To hear of something is *)
(* to merge: a context that a client brings along, the stamps of events    *)
(* that it read, what the releaser of a lock knew. Every context is merged *)
(* from stamps, so to hear one is to hear stamps one by one, however old   *)
(* they are; contexts have no variable here.                               *)
(*                                                                         *)
(* Beside the clocks stands the truth: `past', the events from which a     *)
(* path leads to an event, and `knows', those from which one leads to a    *)
(* process now. The actions keep them, and never look at a stamp.          *)
(*                                                                         *)
(* What two stamps say goes by one component: e is before f if f knows of  *)
(* as many events of e's process as e does. This needs no other component. *)
(* So a process that has ended and of which no event can be seen any more  *)
(* is retired: its component is left out of all clocks and contexts from   *)
(* then on, and vectors do not grow without bound. Events are seen while   *)
(* they are among the newest of their topic; older ones are in an archive, *)
(* and stamps stand as they are. Of an archived event of a retired process *)
(* and an event stamped after the retirement the vectors know nothing. It  *)
(* is said to be before: the safe side. So that Lamport's numbers say the  *)
(* same, what is stamped after a retirement gets a larger number than all  *)
(* events of the retired.                                                  *)
(*                                                                         *)
(* The changes of the cluster are events of the process Synod. Each is     *)
(* stamped with what the session knew whose command made it, and with one  *)
(* more of Synod's own; the session itself learns nothing by it. Its       *)
(* causes are the session's: that one change comes after another in the    *)
(* ledger is no cause, for they may concern different locks of strangers.  *)
(* If Synod kept a clock, and merged what each session knew, whoever reads *)
(* of one change would come after everything that anybody knew before it   *)
(* (and each stamp would hold all processes). But a vector has one         *)
(* component for Synod, and cannot know of the seventh change without      *)
(* knowing of the sixth. So stamps say too much there, on the safe side: a *)
(* change is before all that knows of this change or of a later one. They  *)
(* never say too little; and of what is before an event, if it is an event *)
(* of a session, they say exactly what is true.                            *)
(*                                                                         *)
(* What is said too much is not handed on: e may be before one change, and *)
(* that before the next, and e concurrent with that one.                   *)
(*                                                                         *)
(* A client may make up a context. What it claims to know is taken for     *)
(* known, if it exists; a claim to know events that are still to come is   *)
(* refused.                                                                *)
(*                                                                         *)
(* A context has room for some components only, because it travels with    *)
(* each request. Where there are more, the oldest give way to a floor: all *)
(* events up to that Lamport number count as known. So order is never      *)
(* lost, but concurrency may be. What is stamped after a floor was made    *)
(* gets a larger number, so a floor never covers events still to come. A   *)
(* client that merges contexts does not know the numbers of the events in  *)
(* them. If the two do not fit together, it keeps the newer context, and   *)
(* the number of the older one becomes the floor.                          *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS Process,   \* sessions that publish
          Synod,     \* the process of the cluster's own changes, and its topic
          Topic,     \* the topics of sessions
          Window,    \* how many events of a topic can be seen, the newest
          Lock,      \* locks that hand contexts on
          Room,      \* how many components a context has room for
          LastEvent, \* how many events sessions publish, in a model
          LastChange \* how many changes become events, in a model

VARIABLES events,  \* all events ever, in the order of their decrees:
                   \* [process, topic, sequence, lamport, vector, floor,
                   \* past]
          clock,   \* clock[p]: the clock of p, [lamport, vector, floor]
          knows,   \* knows[p]: the events that happened before anything p does now
          ended,   \* processes that have ended
          retired, \* processes that are left out
          through, \* through[p]: how many events were stamped before p was retired
          holder,  \* holder[l]: who holds l: nobody or one
          left,    \* left[l]: the context that the last releaser of l left behind
          leaves   \* leaves[l]: the events that had happened before that release

vars == <<events, clock, knows, ended, retired, through, holder, left, leaves>>

\* A vector has a component for each of these; 0 is none.
Component == Process \cup {Synod}

\* The clock of one who knows nothing.
Nothing == [lamport |-> 0, vector |-> [q \in Component |-> 0], floor |-> 0]

\* The events are told apart by their numbers in the order of decrees.
Event == DOMAIN events

\* How many events of q there are.
Published(q) == Cardinality({e \in Event : events[e].process = q})

\* Those that can be seen: the newest of each topic.
Visible == {e \in Event :
             Cardinality({f \in Event : f > e /\ events[f].topic = events[e].topic}) < Window}

\* The larger of two numbers.
Max(i, j) == IF i > j THEN i ELSE j

\* The largest of a set of numbers, or 0.
Largest(S) == IF S = {} THEN 0 ELSE CHOOSE n \in S : \A m \in S : m <= n

\* The smallest of a set of numbers that is not empty.
Smallest(S) == CHOOSE n \in S : \A m \in S : n <= m

\* A clock without what is retired.
Strip(c, R) == [c EXCEPT !.vector = [q \in Component |-> IF q \in R THEN 0 ELSE c.vector[q]]]

\* The context that an event's stamp tells.
Context(e) == [lamport |-> events[e].lamport, vector |-> events[e].vector, floor |-> events[e].floor]

\* The largest Lamport number of all events.
Highest == Largest({events[e].lamport : e \in Event})

\* Whether there are floors at all: not if every context has room for all processes.
HasFloors == Room < Cardinality(Process)

\* The processes that a context names. There is always room for Synod.
Named(c) == {q \in Process : c.vector[q] > 0}

\* Whether a context has few enough components.
Fits(c) == Cardinality(Named(c)) <= Room

\* What one knows who knows two contexts.
Union(c, d) == [lamport |-> Max(c.lamport, d.lamport),
                vector  |-> [q \in Component |-> Max(c.vector[q], d.vector[q])],
                floor   |-> Max(c.floor, d.floor)]

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* The vector of p after hearing v: of each the larger.
VectorAfter(p, own, v) == [q \in Component |-> Max(own[q], v[q])]

\* Lamport's number after hearing n.
LamportAfter(own, n) == Max(own, n)

\* The vector of the next event of p: one more of its own.
VectorOfNext(p) == [clock[p].vector EXCEPT ![p] = @ + 1]

\* The floors of all stamps and clocks.
Floors == {events[e].floor : e \in Event} \cup {clock[p].floor : p \in Process}

\* What is stamped now comes after the events of those who were retired, and after
\* all that a floor covers. The code keeps one number, which only grows.
Floor == Largest({events[e].lamport : e \in {e \in Event : events[e].process \in retired}} \cup Floors)

\* Lamport's number of the next event: larger than all that was heard.
LamportOfNext(heard) == 1 + Max(heard, Floor)

\* What is taken of a context that is brought along: nothing of the retired, and no
\* floor above the events that exist.
Taken(c) == [Strip(c, retired) EXCEPT !.floor = IF @ > Highest THEN Highest ELSE @]

\* A Lamport number that covers the first n events of q: that of the n-th; if it can
\* be seen no more, that of the next event of q that can be, or of its last.
Cover(q, n) ==
  LET all  == {e \in Event : events[e].process = q}
      seen == {e \in all \cap Visible : events[e].vector[q] >= n}
  IN IF seen = {} THEN Largest({events[e].lamport : e \in all})
                  ELSE Smallest({events[e].lamport : e \in seen})

\* The floor of a context of p that has given up all components up to the number n.
FloorAfter(n) == n

\* A context of p that fits: the oldest components give way, but not p's own.
Short(c, p) ==
  LET Rest(n) == {q \in Named(c) : q = p \/ Cover(q, c.vector[q]) > n}
      n == Smallest({m \in {c.floor} \cup {Cover(q, c.vector[q]) : q \in Named(c) \ {p}} :
                      m >= c.floor /\ Cardinality(Rest(m)) <= Room})
  IN IF Fits(c) THEN c
                ELSE [lamport |-> Max(c.lamport, FloorAfter(n)),
                      vector  |-> [q \in Component |-> IF q \in Rest(n) \cup {Synod} THEN c.vector[q] ELSE 0],
                      floor   |-> Max(c.floor, FloorAfter(n))]

\* What a client keeps of two contexts that do not fit together.
KeptOfTwo(c, d) ==
  LET newer == IF c.lamport >= d.lamport THEN c ELSE d
      older == IF c.lamport >= d.lamport THEN d ELSE c
  IN [newer EXCEPT !.floor = Max(@, older.lamport)]

\* A context is refused that claims to know events still to come.
Acceptable(c) == \A q \in Component \ retired : c.vector[q] <= Published(q)

\* What the next holder of a lock is handed.
HandedOn(l) == left[l]

\* Who may be retired: who can publish no more, and of whom nothing is to be seen.
MayRetire(q) == /\ q \in ended
                /\ \A e \in Visible : events[e].process # q

\* The contexts that locks remember, when these are retired.
LeftWithout(R) == [l \in Lock |-> Strip(left[l], R)]

\* The clocks of sessions, when these are retired.
ClocksWithout(R) == [p \in Process |-> Strip(clock[p], R)]

\* The events, when these are retired: their stamps stand.
EventsWithout(R) == events

\* What the stamp of a change holds, besides Synod's own: what the session knew.
KnownToChange(p) == clock[p].vector

\* The clock of a session whose command changed something: it learns nothing by it.
ClockAfterChange(p, stamp) == clock[p]

\* Changes are numbered in their order, and so are their Lamport numbers.
LastOfSynod == Largest({events[e].lamport : e \in {e \in Event : events[e].process = Synod}})

\* The number of the next event within its topic: those that are seen no more count.
NextSequence(t) == Cardinality({e \in Event : events[e].topic = t}) + 1

\* Whether f was stamped after q was retired: the position of a retirement is kept.
StampedAfter(q, f) == through[q] < f

\* Of an event of a retired process and one stamped after the retirement: before.
SaidOfRetired(e, f) == TRUE

\* Whether the vector of f knows e.
SaidByVector(e, f) == events[f].vector[events[e].process] >= events[e].vector[events[e].process]

-----------------------------------------------------------------------------

\* What the variables may hold.
TypeOK ==
  LET Clock == [lamport : Nat, vector : [Component -> Nat], floor : Nat]
  IN /\ \A e \in Event : /\ events[e].process \in Component
                         /\ events[e].topic \in Topic \cup {Synod}
                         /\ events[e].sequence \in Nat
                         /\ Context(e) \in Clock
                         /\ events[e].past \subseteq 1 .. e - 1
     /\ clock \in [Process -> Clock]
     /\ \A p \in Process : knows[p] \subseteq Event
     /\ ended \subseteq Process
     /\ retired \subseteq Process
     /\ through \in [Process -> Nat]
     /\ \A l \in Lock : holder[l] \subseteq Process /\ Cardinality(holder[l]) <= 1
     /\ left \in [Lock -> Clock]
     /\ \A l \in Lock : leaves[l] \subseteq Event

\* At first nothing has happened.
Init == /\ events = <<>>
        /\ clock = [p \in Process |-> Nothing]
        /\ knows = [p \in Process |-> {}]
        /\ ended = {}
        /\ retired = {}
        /\ through = [p \in Process |-> 0]
        /\ holder = [l \in Lock |-> {}]
        /\ left = [l \in Lock |-> Nothing]
        /\ leaves = [l \in Lock |-> {}]

\* An event is stamped, after those that happened before it.
Stamp(q, t, stamp, before) ==
  events' = Append(events, [process |-> q, topic |-> t, sequence |-> NextSequence(t),
                            lamport |-> stamp.lamport, vector |-> stamp.vector,
                            floor |-> stamp.floor, past |-> before])

\* A process publishes an event. The oldest of the topic may be seen no more.
Publish(p, t) ==
  /\ p \notin ended
  /\ Len(events) < LastEvent + Published(Synod)
  /\ LET next  == Short([clock[p] EXCEPT !.vector = VectorOfNext(p)], p)
         stamp == [next EXCEPT !.lamport = LamportOfNext(@)]
     IN /\ Stamp(p, t, stamp, knows[p])
        /\ clock' = [clock EXCEPT ![p] = stamp]
        /\ knows' = [knows EXCEPT ![p] = @ \cup {Len(events) + 1}]
  /\ UNCHANGED <<ended, retired, through, holder, left, leaves>>

\* A command of a process changes something, and that is an event too.
Change(p) ==
  /\ p \notin ended
  /\ Published(Synod) < LastChange
  /\ LET stamp == [lamport |-> LamportOfNext(Max(clock[p].lamport, LastOfSynod)),
                   vector  |-> [KnownToChange(p) EXCEPT ![Synod] = Published(Synod) + 1],
                   floor   |-> clock[p].floor]
     IN /\ Stamp(Synod, Synod, stamp, knows[p])
        /\ clock' = [clock EXCEPT ![p] = ClockAfterChange(p, stamp)]
  /\ UNCHANGED <<knows, ended, retired, through, holder, left, leaves>>

\* The clock of p after hearing the context c.
Merged(p, c) == Short([lamport |-> LamportAfter(clock[p].lamport, Max(c.lamport, c.floor)),
                       vector  |-> VectorAfter(p, clock[p].vector, c.vector),
                       floor   |-> Max(clock[p].floor, c.floor)], p)

\* A process hears of an event: it has read it, now or in the archive, or was sent
\* its stamp long ago, and brings it along in the context of a command.
Hear(p, e) ==
  /\ p \notin ended
  /\ Acceptable(Context(e))
  /\ clock' = [clock EXCEPT ![p] = Merged(p, Taken(Context(e)))]
  /\ knows' = [knows EXCEPT ![p] = @ \cup {e} \cup events[e].past]
  /\ UNCHANGED <<events, ended, retired, through, holder, left, leaves>>

\* A process brings along a context that a client has merged from two stamps. If they
\* fit together, that is to hear of one after the other.
HearBoth(p, e, f) ==
  /\ p \notin ended
  /\ HasFloors
  /\ ~Fits(Union(Context(e), Context(f)))
  /\ Acceptable(Context(e)) /\ Acceptable(Context(f))
  /\ clock' = [clock EXCEPT ![p] = Merged(p, Taken(KeptOfTwo(Context(e), Context(f))))]
  /\ knows' = [knows EXCEPT ![p] = @ \cup {e, f} \cup events[e].past \cup events[f].past]
  /\ UNCHANGED <<events, ended, retired, through, holder, left, leaves>>

\* A client claims to know all events, and one more. It is taken to know all.
ClaimAll(p) ==
  /\ p \notin ended
  /\ HasFloors
  /\ clock' = [clock EXCEPT ![p] = Merged(p, Taken([Nothing EXCEPT !.floor = Highest + 1]))]
  /\ knows' = [knows EXCEPT ![p] = Event]
  /\ UNCHANGED <<events, ended, retired, through, holder, left, leaves>>

\* A client claims, falsely, to know the next event of q.
Claim(p, q) ==
  LET made == [clock[p] EXCEPT !.vector[q] = Published(q) + 1]
  IN /\ p \notin ended
     /\ q \notin retired
     /\ Acceptable(made)
     /\ clock' = [clock EXCEPT ![p] = Merged(p, Taken(made))]
     /\ UNCHANGED <<events, knows, ended, retired, through, holder, left, leaves>>

\* A process takes a lock. Whether it waited for that is the business of Locks.
Take(p, l) ==
  /\ p \notin ended
  /\ holder[l] = {}
  /\ holder' = [holder EXCEPT ![l] = {p}]
  /\ clock' = [clock EXCEPT ![p] = Merged(p, HandedOn(l))]
  /\ knows' = [knows EXCEPT ![p] = @ \cup leaves[l]]
  /\ UNCHANGED <<events, ended, retired, through, left, leaves>>

\* These locks are released by p, which leaves behind what it knows.
Leave(p, L) ==
  /\ holder' = [l \in Lock |-> IF l \in L THEN {} ELSE holder[l]]
  /\ left' = [l \in Lock |-> IF l \in L THEN clock[p] ELSE left[l]]
  /\ leaves' = [l \in Lock |-> IF l \in L THEN knows[p] ELSE leaves[l]]

\* A process releases a lock.
Give(p, l) ==
  /\ holder[l] = {p}
  /\ Leave(p, {l})
  /\ UNCHANGED <<events, clock, knows, ended, retired, through>>

\* A lock remembers less, because too many locks remember different contexts.
Coarsen(l) ==
  /\ HasFloors
  /\ left' = [left EXCEPT ![l] = [Nothing EXCEPT !.lamport = left[l].lamport, !.floor = left[l].lamport]]
  /\ UNCHANGED <<events, clock, knows, ended, retired, through, holder, leaves>>

\* The memory is used up, so a clock gives up all processes but its own.
Shed(p) ==
  LET c      == clock[p]
      others == Named(c) \ {p}
      n      == FloorAfter(Largest({Cover(q, c.vector[q]) : q \in others}))
  IN /\ HasFloors
     /\ others # {}
     /\ clock' = [clock EXCEPT ![p] = [lamport |-> Max(c.lamport, n),
                                       vector  |-> [q \in Component |-> IF q \in others THEN 0 ELSE c.vector[q]],
                                       floor   |-> Max(c.floor, n)]]
     /\ UNCHANGED <<events, knows, ended, retired, through, holder, left, leaves>>

\* A process ends. Its locks are released, and its clock is gone.
End(p) ==
  /\ p \notin ended
  /\ ended' = ended \cup {p}
  /\ Leave(p, {l \in Lock : holder[l] = {p}})
  /\ clock' = [clock EXCEPT ![p] = Nothing]
  /\ knows' = [knows EXCEPT ![p] = {}]
  /\ UNCHANGED <<events, retired, through>>

\* A process is retired, at once when it may be or at any time after.
Retire(q) ==
  /\ q \notin retired
  /\ MayRetire(q)
  /\ retired' = retired \cup {q}
  /\ through' = [through EXCEPT ![q] = Len(events)]
  /\ clock' = ClocksWithout({q})
  /\ left' = LeftWithout({q})
  /\ events' = EventsWithout({q})
  /\ UNCHANGED <<knows, ended, holder, leaves>>

Next == \E p \in Process :
          \/ \E t \in Topic : Publish(p, t)
          \/ Change(p)
          \/ \E e \in Event : Hear(p, e) \/ \E f \in Event : HearBoth(p, e, f)
          \/ ClaimAll(p)
          \/ \E q \in Component : Claim(p, q)
          \/ \E l \in Lock : Take(p, l) \/ Give(p, l) \/ Coarsen(l)
          \/ Shed(p)
          \/ End(p)
          \/ Retire(p)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

\* The truth: e happened before f.
HappenedBefore(e, f) == e \in events[f].past

\* What is said: e before f.
Says(e, f) ==
  LET q == events[e].process
  IN /\ e # f
     /\ \/ events[e].lamport <= events[f].floor
        \/ IF q \in retired /\ StampedAfter(q, f)
           THEN SaidOfRetired(e, f)
           ELSE SaidByVector(e, f)

\* What happened before, or is said to have, has the smaller number.
CLOCK_CONDITION ==
  \A e, f \in Event :
    HappenedBefore(e, f) \/ Says(e, f) => events[e].lamport < events[f].lamport

\* Of two events that can be seen, where the earlier is a session's, the stamps say
\* before exactly when it is true; so they say concurrent exactly when neither is.
\* This holds as long as all contexts fit.
EXACT ==
  \A e, f \in Visible :
    events[e].process # Synod => (Says(e, f) <=> HappenedBefore(e, f))

\* Nothing is ever said to be concurrent with, or after, what it happened before,
\* whatever can still be seen and whatever is retired.
SAFE_SIDE == \A e, f \in Event : HappenedBefore(e, f) => Says(e, f) /\ ~Says(f, e)

\* And what is said too much is only this: that the event of a process retired
\* meanwhile is before; and an event that a floor covers; and a change, if a later
\* one is.
NO_MORE_THAN_THAT ==
  \A e, f \in Event :
    Says(e, f) => \/ HappenedBefore(e, f)
                  \/ events[e].process \in retired /\ through[events[e].process] < f
                  \/ events[e].lamport <= events[f].floor
                  \/ /\ events[e].process = Synod
                     /\ \E g \in events[f].past \cup {f} : g > e /\ events[g].process = Synod

\* The order of decrees contains all that is true and all that is said.
LINEAR == \A e, f \in Event : HappenedBefore(e, f) \/ Says(e, f) => e < f

\* The events of a topic are numbered 1, 2, 3 and so on.
SEQUENCE_GAPLESS ==
  \A e \in Event :
    events[e].sequence = Cardinality({f \in 1 .. e : events[f].topic = events[e].topic})

\* A process that is retired stands in no clock, in no context that a lock
\* remembers, and in no stamp from then on. And a number counts events: while
\* nobody makes one up, it is not larger than the number of all.
BOUNDED ==
  /\ \A q \in retired : /\ \A p \in Process : clock[p].vector[q] = 0
                        /\ \A l \in Lock : left[l].vector[q] = 0
                        /\ \A e \in Event : e > through[q] => events[e].vector[q] = 0
  /\ \A e \in Event : events[e].lamport <= e

\* Every context has few enough components.
SHORT == /\ \A p \in Process : Fits(clock[p])
         /\ \A l \in Lock : Fits(left[l])
         /\ \A e \in Event : Fits(Context(e))

\* What was said of two events is said of them ever after.
KEPT == [][\A e, f \in Event : Says(e, f)' = Says(e, f)]_vars
=============================================================================
