----------------------------- MODULE Partitions -----------------------------
(***************************************************************************)
(* How instances spread a set of keys among themselves, with elections.    *)
(*                                                                         *)
(* Each key is an election. Its leader owns the key, and its term is the   *)
(* key's fencing token. So ONE_LEADER and TERM_GROWS of Elections hold for *)
(* each key, and terms are not modelled again. One more election lists the *)
(* members: the instances that take keys.                                  *)
(*                                                                         *)
(* Nobody hands out keys. An instance with too few stands for a key of one *)
(* with too many. The owner sees that, begins no more calls, and withdraws *)
(* when its running call has ended. That decree makes the other the owner. *)
(*                                                                         *)
(* During a deployment, instances know different keys. An instance sees of *)
(* another only whether it knows the same ones. It asks only for keys that *)
(* it knows, and leaves a free key only to a member with the same keys.    *)
(*                                                                         *)
(* Here an instance decides on one key at a time, and by the present state *)
(* of the cluster. The code decides on all keys at once, by a state that   *)
(* may be old; PartitionPlanTest checks that this comes to the same rest.  *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS Instance, Key,
          KeySets   \* the sets of keys that an instance may know

VARIABLES phase,    \* phase[i]: "new", "member", "leaving", or "ended" with its session
          knows,    \* knows[i]: the keys of i
          standing, \* standing[k]: the candidates for k, the owner first
          giving,   \* giving[i]: the keys that i gives up
          working   \* working[i]: the keys for which a call runs at i

vars == <<phase, knows, standing, giving, working>>

Range(q) == {q[n] : n \in 1 .. Len(q)}

TypeOK == /\ phase \in [Instance -> {"new", "member", "leaving", "ended"}]
          /\ knows \in [Instance -> SUBSET Key]
          /\ \A k \in Key : Range(standing[k]) \subseteq Instance
          /\ giving \in [Instance -> SUBSET Key]
          /\ working \in [Instance -> SUBSET Key]

Members == {i \in Instance : phase[i] = "member"}

Owns(i, k) == standing[k] # <<>> /\ standing[k][1] = i

\* How many keys i owns.
Load(i) == Cardinality({k \in Key : Owns(i, k)})

\* Nobody owns the key, or its owner is leaving.
IsFree(k) == \A i \in Members : ~Owns(i, k)

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* The members to which i may leave a free key.
Peers(i) == {j \in Members : knows[j] = knows[i]}

\* A move from one member to another makes the spread more even.
IsWorthMoving(from, to) == Load(from) > Load(to) + 1

\* An owner withdraws only when no call runs for the key.
MayWithdraw(i, k) == k \notin working[i]

-----------------------------------------------------------------------------

\* Whether i should get a key that it does not own.
Wants(i, k) ==
  /\ i \in Members
  /\ k \in knows[i]
  /\ IF IsFree(k) THEN \A j \in Peers(i) : Load(i) <= Load(j)
                  ELSE IsWorthMoving(standing[k][1], i)

\* Whether the owner i should give up a key.
Yields(i, k) ==
  \/ phase[i] = "leaving"
  \/ k \notin knows[i]
  \/ Len(standing[k]) > 1 /\ IsWorthMoving(i, standing[k][2])

Without(k, i) == SelectSeq(standing[k], LAMBDA j : j # i)

Init == /\ phase = [i \in Instance |-> "new"]
        /\ knows = [i \in Instance |-> {}]
        /\ standing = [k \in Key |-> <<>>]
        /\ giving = [i \in Instance |-> {}]
        /\ working = [i \in Instance |-> {}]

\* An instance joins, or its keys change.
Offer(i, K) ==
  /\ phase[i] \in {"new", "member"}
  /\ phase' = [phase EXCEPT ![i] = "member"]
  /\ knows' = [knows EXCEPT ![i] = K]
  /\ UNCHANGED <<standing, giving, working>>

Leave(i) ==
  /\ phase[i] = "member"
  /\ phase' = [phase EXCEPT ![i] = "leaving"]
  /\ knows' = [knows EXCEPT ![i] = {}]
  /\ UNCHANGED <<standing, giving, working>>

\* A session ends at any time. A call that goes on is stopped by its token, as in Locks.
End(i) ==
  /\ phase[i] \in {"member", "leaving"}
  /\ phase' = [phase EXCEPT ![i] = "ended"]
  /\ knows' = [knows EXCEPT ![i] = {}]
  /\ standing' = [k \in Key |-> Without(k, i)]
  /\ giving' = [giving EXCEPT ![i] = {}]
  /\ working' = [working EXCEPT ![i] = {}]

Ask(i, k) ==
  /\ i \notin Range(standing[k])
  /\ Wants(i, k)
  /\ standing' = [standing EXCEPT ![k] = Append(@, i)]
  /\ UNCHANGED <<phase, knows, giving, working>>

\* An instance no longer wants a key that it has asked for.
Retract(i, k) ==
  /\ i \in Range(standing[k])
  /\ ~Owns(i, k)
  /\ ~Wants(i, k)
  /\ standing' = [standing EXCEPT ![k] = Without(k, i)]
  /\ UNCHANGED <<phase, knows, giving, working>>

\* From now on, the owner begins no call for the key.
GiveUp(i, k) ==
  /\ Owns(i, k)
  /\ k \notin giving[i]
  /\ Yields(i, k)
  /\ giving' = [giving EXCEPT ![i] = @ \cup {k}]
  /\ UNCHANGED <<phase, knows, standing, working>>

Withdraw(i, k) ==
  /\ k \in giving[i]
  /\ MayWithdraw(i, k)
  /\ standing' = [standing EXCEPT ![k] = Without(k, i)]
  /\ giving' = [giving EXCEPT ![i] = @ \ {k}]
  /\ UNCHANGED <<phase, knows, working>>

BeginCall(i, k) ==
  /\ Owns(i, k)
  /\ k \notin giving[i]
  /\ working' = [working EXCEPT ![i] = @ \cup {k}]
  /\ UNCHANGED <<phase, knows, standing, giving>>

EndCall(i, k) ==
  /\ k \in working[i]
  /\ working' = [working EXCEPT ![i] = @ \ {k}]
  /\ UNCHANGED <<phase, knows, standing, giving>>

\* The steps by which keys move.
Move == \E i \in Instance, k \in Key : Ask(i, k) \/ Retract(i, k) \/ GiveUp(i, k) \/ Withdraw(i, k)

Next == \/ \E i \in Instance : Leave(i) \/ End(i) \/ \E K \in KeySets : Offer(i, K)
        \/ \E i \in Instance, k \in Key : BeginCall(i, k) \/ EndCall(i, k)
        \/ Move

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

\* A key stays with a live instance until its call has ended. So no two of them work on one key.
FINISHED_FIRST == \A i \in Instance : \A k \in working[i] : Owns(i, k)

\* No key is on its way, and no instance has a step to take.
AtRest == (\A i \in Instance : giving[i] = {}) /\ ~ENABLED Move

IsCovered == \A i \in Members : \A k \in knows[i] : \E j \in Members : Owns(j, k) /\ k \in knows[j]

\* No member knows a key whose owner has two more than itself. With equal keys, all differ by at most one.
IsEven == \A i, j \in Members : (\E k \in knows[i] : Owns(j, k)) => Load(j) <= Load(i) + 1

\* At rest, each key that a member knows has an owner that knows it.
ALL_OWNED == AtRest => IsCovered

EVEN == AtRest => IsEven

\* If all keys are owned and evenly spread, nobody asks for one.
NO_NEEDLESS_MOVE == IsCovered /\ IsEven => \A i \in Instance, k \in Key : ~ENABLED Ask(i, k)
=============================================================================
