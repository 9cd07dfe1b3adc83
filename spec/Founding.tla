------------------------------ MODULE Founding ------------------------------
(***************************************************************************)
(* How a cluster begins, once. Before there is a ledger, its first members *)
(* must agree on who they are; and a member whose disk is gone must never  *)
(* take part in beginning it again, because a lock could then be granted   *)
(* twice.                                                                  *)
(*                                                                         *)
(* A node's id says where it stands; its disk, which draws a random        *)
(* identity when it is first used, says what it remembers. The founding    *)
(* record names the disk of each member, and only the disks that it names  *)
(* adopt it. Who has adopted it takes part in MultiPaxos.                  *)
(*                                                                         *)
(* Only one node founds. It opens an attempt and asks all others. A disk   *)
(* that has adopted no record answers that it is empty, and is bound to    *)
(* that attempt: it adopts no record of an earlier one. When every member  *)
(* has answered, and not earlier, the founder adopts the record that names *)
(* these disks, and tells it.                                              *)
(*                                                                         *)
(* A disk that has adopted a record tells that instead. If the founder     *)
(* hears of a record, it founds no other: it tells that record again, now  *)
(* as one of its own attempt, so that the disks that are bound to this     *)
(* attempt can adopt it.                                                   *)
(*                                                                         *)
(* This is Paxos for one decree, whose first phase needs everybody instead *)
(* of a majority. That is why a disk may take part that remembers nothing: *)
(* if another record had a majority, somebody would say so. (Howard et     *)
(* al., Flexible Paxos, 2016: only quorums of different phases must meet.) *)
(*                                                                         *)
(* The founder of a later attempt may be gone for good. So a disk that is  *)
(* bound to its attempt need not wait for it: once a majority of the disks *)
(* of a record have told that they adopted it, no other can have one.      *)
(*                                                                         *)
(* The record also names the first slot of the ledger. The founder takes   *)
(* it from its clock, so that fencing tokens are larger than those of any  *)
(* earlier cluster, and always above the backup that the disks hold. No    *)
(* other clock counts: a token must be the same on all nodes.              *)
(*                                                                         *)
(* A disk may be replaced at any time, and the old one may go on as if     *)
(* nothing had happened: a machine that was cut off, for instance. What    *)
(* cannot be told apart from a new cluster is a majority of new disks.     *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS Disk,     \* all disks that are ever used
          Place(_), \* Place(d): the node whose disk this is
          Attempt,  \* the attempts to found, in their order: whole numbers above zero
          Asker(_), \* Asker(a): the disk whose node opens attempt a
          Time,     \* what a clock may show, rightly or not: whole numbers
          Backup    \* the last slot of the state that was restored on the disks; 0 if none

VARIABLES bound,  \* bound[d]: the last attempt that d has answered or opened; durable
          record, \* record[d]: the founding record that d has adopted, or None; durable.
                  \* Records with the same disks found the same cluster, whatever the attempt
          msgs    \* all messages ever sent

vars == <<bound, record, msgs>>

\* The nodes.
Node == {Place(d) : d \in Disk}

\* A disk that has adopted nothing.
None == [attempt |-> 0, disks |-> {}, first |-> 0]

\* What a record may be: an attempt, a disk for each node, and the first slot.
Record == {r \in [attempt : Attempt, disks : SUBSET Disk, first : Time \cup {Backup + 2}] :
             \A n \in Node : Cardinality({d \in r.disks : Place(d) = n}) = 1}

\* What a message may be. Founded tells a record; if this names the disk that tells it,
\* that disk has adopted it.
Message == [type : {"Ask"}, attempt : Attempt]
             \cup [type : {"Empty"}, attempt : Attempt, disk : Disk]
             \cup [type : {"Founded"}, record : Record, disk : Disk]

\* What the variables may hold.
TypeOK == /\ bound \in [Disk -> Attempt \cup {0}]
          /\ record \in [Disk -> Record \cup {None}]
          /\ msgs \subseteq Message

\* The disks that have answered attempt a that they are empty.
Empty(a) == {d \in Disk : [type |-> "Empty", attempt |-> a, disk |-> d] \in msgs}

\* The messages in which a disk tells that it has adopted a record.
Told == {m \in msgs : m.type = "Founded" /\ m.disk \in m.record.disks}

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* The founder has heard enough: a disk of every node has answered.
HeardEnough(disks) == {Place(d) : d \in disks} = Node

\* A disk takes part only in attempts that are not older than the last one it knows.
MayAnswer(d, a) == bound[d] <= a

\* A founder that has answered a later attempt gives up its own.
MayFound(a) == bound[Asker(a)] = a

\* A founder tells one record in an attempt. If it has forgotten which, it opens another.
MayTell(a) == \A m \in msgs : m.type = "Founded" => m.record.attempt # a

\* The disks that have told that they adopted the record with these disks. The one that
\* founded is among them, even if its message is lost: it adopts a record before anybody
\* can hear of it.
Adopters(disks) == {m.disk : m \in {n \in Told : n.record.disks = disks}}

\* So many disks decide: a majority of the nodes.
IsMajority(disks) == 2 * Cardinality({Place(d) : d \in disks}) > Cardinality(Node)

\* A disk adopts no record of an attempt older than the last one it knows, unless it has
\* heard that a majority has adopted the record.
MayAdopt(d, r) == bound[d] <= r.attempt \/ IsMajority(Adopters(r.disks))

\* Of the records that the founder has heard of, it tells the one of the latest attempt.
ToRepeat(records) == {r \in records : \A other \in records : other.attempt <= r.attempt}

\* A disk that has adopted a record is not empty any more.
IsEmpty(d) == record[d] = None

\* The first slot of a new record. One slot at least is left out after the backup: a disk
\* that has the backup and not the record then cannot learn decrees, only a snapshot.
Beginning(now) == IF now > Backup + 1 THEN now ELSE Backup + 2

\* The first slot of a record that a founder tells again, or that a disk adopts.
Repeated(r) == r.first
Adopted(r) == r.first

-----------------------------------------------------------------------------

\* At first every disk is new.
Init == /\ bound = [d \in Disk |-> 0]
        /\ record = [d \in Disk |-> None]
        /\ msgs = {}

\* The founder opens an attempt.
Ask(a) ==
  /\ IsEmpty(Asker(a))
  /\ bound[Asker(a)] < a
  /\ bound' = [bound EXCEPT ![Asker(a)] = a]
  /\ msgs' = msgs \cup {[type |-> "Ask", attempt |-> a],
                        [type |-> "Empty", attempt |-> a, disk |-> Asker(a)]}
  /\ UNCHANGED record

\* An empty disk answers, and makes durable which attempt it has answered.
Answer(d, m) ==
  /\ m.type = "Ask"
  /\ IsEmpty(d)
  /\ MayAnswer(d, m.attempt)
  /\ bound' = [bound EXCEPT ![d] = m.attempt]
  /\ msgs' = msgs \cup {[type |-> "Empty", attempt |-> m.attempt, disk |-> d]}
  /\ UNCHANGED record

\* The founder adopts a record that names a disk of each node that answered its
\* attempt, its own among them, and tells the record.
Found(a, disks) ==
  /\ IsEmpty(Asker(a))
  /\ MayFound(a)
  /\ MayTell(a)
  /\ Asker(a) \in disks
  /\ disks \subseteq Empty(a)
  /\ HeardEnough(disks)
  /\ \A d, e \in disks : Place(d) = Place(e) => d = e
  /\ \E now \in Time :
       LET r == [attempt |-> a, disks |-> disks, first |-> Beginning(now)]
       IN /\ record' = [record EXCEPT ![Asker(a)] = r]
          /\ msgs' = msgs \cup {[type |-> "Founded", record |-> r, disk |-> Asker(a)]}
  /\ UNCHANGED bound

\* Every node has answered the founder, and some disks have told a record: the founder
\* tells it again, as one of its own attempt. It adopts it only if the record names it.
Repeat(a, told) ==
  /\ IsEmpty(Asker(a))
  /\ MayFound(a)
  /\ MayTell(a)
  /\ HeardEnough(Empty(a) \cup {m.disk : m \in told})
  /\ \E old \in ToRepeat({m.record : m \in told}) :
       LET r == [attempt |-> a, disks |-> old.disks, first |-> Repeated(old)]
       IN /\ record' = IF Asker(a) \in r.disks THEN [record EXCEPT ![Asker(a)] = r] ELSE record
          /\ msgs' = msgs \cup {[type |-> "Founded", record |-> r, disk |-> Asker(a)]}
  /\ UNCHANGED bound

\* A disk that the record names adopts it, and tells so.
Adopt(d, m) ==
  /\ m.type = "Founded"
  /\ d \in m.record.disks
  /\ IsEmpty(d)
  /\ MayAdopt(d, m.record)
  /\ LET r == [m.record EXCEPT !.first = Adopted(m.record)]
     IN /\ record' = [record EXCEPT ![d] = r]
        /\ msgs' = msgs \cup {[type |-> "Founded", record |-> r, disk |-> d]}
  /\ UNCHANGED bound

Next == \/ \E a \in Attempt : \/ Ask(a)
                             \/ \E disks \in SUBSET Empty(a) : Found(a, disks)
                             \/ \E told \in SUBSET Told : Repeat(a, told)
        \/ \E d \in Disk, m \in msgs : Answer(d, m) \/ Adopt(d, m)

Spec == Init /\ [][Next]_vars

-----------------------------------------------------------------------------

\* Enough disks have adopted the record with these disks to choose decrees.
Established(disks) == IsMajority({d \in disks : record[d].disks = disks})

\* The disks of each record that was ever told.
Founded == {m.record.disks : m \in {n \in msgs : n.type = "Founded"}}

\* The cluster begins once, and at one slot.
FOUNDED_ONCE ==
  /\ \A one, other \in Founded : Established(one) /\ Established(other) => one = other
  /\ \A d, e \in Disk : record[d].disks = record[e].disks => record[d].first = record[e].first

\* Whatever the founder's clock shows, no slot of the backup is used again.
TOKEN_GROWS == \A d \in Disk : IsEmpty(d) \/ record[d].first > Backup

\* Once the cluster has begun, no disk that belongs to it is shut out for ever.
NONE_SHUT_OUT ==
  \A disks \in Founded : Established(disks) =>
    \A d \in disks : IsEmpty(d) =>
      \E m \in msgs : m.type = "Founded" /\ m.record.disks = disks /\ MayAdopt(d, m.record)

\* A founder that has heard from every node tells a record, so that no answer holds it up.
GOES_ON ==
  \A a \in Attempt :
    (/\ IsEmpty(Asker(a)) /\ MayFound(a) /\ MayTell(a)
     /\ HeardEnough(Empty(a) \cup {m.disk : m \in Told}))
      => ENABLED (\/ \E disks \in SUBSET Empty(a) : Found(a, disks)
                  \/ \E told \in SUBSET Told : Repeat(a, told))
=============================================================================
