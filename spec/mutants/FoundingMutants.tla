-------------------------- MODULE FoundingMutants --------------------------
(* Rules of Founding, broken one at a time by the configurations beside this file. *)
EXTENDS MCFounding

\* A majority of empty disks is enough.
HeardAMajority(disks) == 2 * Cardinality({Place(d) : d \in disks}) > Cardinality(Node)

\* Nodes 1 and 2 both found.
TwoNodesAsk(a) == IF a = 1 THEN 11 ELSE 21

\* A founder that has answered another attempt founds all the same.
FoundsAnyway(a) == TRUE

\* A disk adopts the record of any attempt.
AdoptsAny(d, r) == TRUE

\* A disk adopts an older record as soon as one disk tells that it has adopted it.
AdoptsWhenOneTells(d, r) == bound[d] <= r.attempt \/ Adopters(r.disks) # {}

\* A disk never adopts an older record.
AdoptsNoOlder(d, r) == bound[d] <= r.attempt

\* A founder that hears of a record tells none.
RepeatsNothing(records) == {}

\* A founder may tell several records in one attempt.
TellsAgain(a) == TRUE

\* A node looks at its own clock for the first slot of a record that it has heard of.
ByOwnClock(r) == Beginning(CHOOSE now \in Time : TRUE)

\* The founder trusts its clock, also if that is behind the backup.
ByClockAlone(now) == now
=============================================================================
