------------------------------ MODULE Agreement ------------------------------
(***************************************************************************)
(* MultiPaxos, said with sets alone, so that a prover can read it: any     *)
(* number of nodes, ballots, slots, decrees and changes of the voters.     *)
(* The actions have the names of MultiPaxos, and allow at least what they  *)
(* allow there (MultiPaxosRefinement). AgreementProof proves AGREEMENT.    *)
(*                                                                         *)
(* A ledger is a set of pairs <<slot, decree>>. A message stays for ever   *)
(* in the set of its kind, so it may arrive at any time, often, or never.  *)
(* Some actions do not compute the next value of a variable, but say what  *)
(* it must satisfy: they allow each such value.                            *)
(***************************************************************************)
EXTENDS Naturals

CONSTANTS Node, Ballot, Slot, Decree, Configuration, Quorum,
          Initial,      \* the configuration that governs first
          QuorumOf(_),  \* QuorumOf(C): the sets of nodes that can choose where C governs
          Owner,        \* Owner[b]: the one node that may open ballot b
          Opened(_),    \* Opened(b): the decree with which the president of b opens
          Configure(_), \* Configure(C): the decree that C shall vote
          InForce       \* <<i, s>>: a configuration chosen in slot i may govern slot s; i + Alpha <= s

Constants == /\ Ballot \subseteq Nat
             /\ Slot \subseteq Nat
             /\ Quorum \subseteq SUBSET Node
             /\ Initial \in Configuration
             /\ \A C \in Configuration : QuorumOf(C) \subseteq Quorum
             /\ Owner \in [Ballot -> Node]
             /\ \A b \in Ballot : Opened(b) \in Decree
             /\ \A C \in Configuration : Configure(C) \in Decree
             /\ InForce \subseteq Slot \X Slot

\* Any two quorums of one configuration share a node.
B2 == \A C \in Configuration : \A Q, R \in QuorumOf(C) : \E n \in Q : n \in R

\* Decrees that say different things are different.
DISTINCT == /\ \A b, c \in Ballot : Opened(b) = Opened(c) => b = c
            /\ \A C, D \in Configuration : Configure(C) = Configure(D) => C = D
            /\ \A b \in Ballot, C \in Configuration : Opened(b) # Configure(C)

\* A configuration governs only slots after its own: Alpha is at least 1.
ALPHA == \A <<i, s>> \in InForce : i < s

Assumptions == B2 /\ DISTINCT /\ ALPHA

ASSUME Constants /\ Assumptions

VARIABLES \* What a node n has on disk.
          promised,  \* promised[n]: the ballot that n has promised, and all below it
          votes,     \* votes[n]: pairs <<slot, ballot>>, the highest vote of each slot
          snapshot,  \* snapshot[n]: the slots that its snapshot stands for
          \* What a crash may take from it.
          ledger,    \* ledger[n]: what n knows chosen
          preparing, \* preparing[n]: the ballot that n has opened and does not preside in yet, if any
          presiding, \* presiding[n]: the ballot in which n presides, if any
          \* The messages.
          promises,  \* promises[b]: the nodes that sent a Promise of b
          covered,   \* covered[b][n]: the slots that n did not know chosen when it sent one
          told,      \* told[b][n]: the votes that it reported there
          proposed,  \* proposed[b]: the Accepts of b, as a ledger
          voted,     \* voted[b][s]: the nodes that answered Accepted after a vote
          answered,  \* answered[b][s]: the nodes that answered Accepted since they knew s chosen
          decided,   \* decided[b]: the slots in which the president of b has counted a quorum
          chosen,    \* all that any president has counted a quorum for, as a ledger
          \* What the president of b had when it began to preside.
          presided,  \* the ballots that have or had a president
          knew,      \* knew[b]: its ledger
          heard,     \* heard[b]: the nodes whose promises it used
          again,     \* again[b]: what it had to propose again, as a ledger
          \* For the proof alone: no step depends on these.
          past,      \* past[b]: the slots that were chosen when b began to preside
          first      \* first[s]: the ballot that was the first to count a quorum in s, if any

acceptor   == <<promised, votes, snapshot>>
proposer   == <<preparing, presiding>>
promising  == <<promises, covered, told>>
accepting  == <<voted, answered>>
choosing   == <<decided, chosen, first>>
presidency == <<presided, knew, heard, again, past>>
vars       == <<acceptor, ledger, proposer, promising, proposed, accepting, choosing, presidency>>

Ledger == SUBSET (Slot \X Decree)

TypeOK == /\ promised \in [Node -> SUBSET Ballot]
          /\ votes \in [Node -> SUBSET (Slot \X Ballot)]
          /\ snapshot \in [Node -> SUBSET Slot]
          /\ ledger \in [Node -> Ledger]
          /\ preparing \in [Node -> SUBSET Ballot]
          /\ presiding \in [Node -> SUBSET Ballot]
          /\ promises \in [Ballot -> SUBSET Node]
          /\ covered \in [Ballot -> [Node -> SUBSET Slot]]
          /\ told \in [Ballot -> [Node -> SUBSET (Slot \X Ballot)]]
          /\ proposed \in [Ballot -> Ledger]
          /\ voted \in [Ballot -> [Slot -> SUBSET Node]]
          /\ answered \in [Ballot -> [Slot -> SUBSET Node]]
          /\ decided \in [Ballot -> SUBSET Slot]
          /\ chosen \in Ledger
          /\ presided \subseteq Ballot
          /\ knew \in [Ballot -> Ledger]
          /\ heard \in [Ballot -> SUBSET Node]
          /\ again \in [Ballot -> Ledger]
          /\ past \in [Ballot -> SUBSET Slot]
          /\ first \in [Slot -> SUBSET Ballot]

-----------------------------------------------------------------------------
\* Ledgers and configurations

\* The slots in which ledger L has a decree.
Slots(L) == {s \in Slot : \E d \in Decree : <<s, d>> \in L}

\* L has at most one decree in each slot.
OnePerSlot(L) == \A s \in Slot, d, e \in Decree : <<s, d>> \in L /\ <<s, e>> \in L => d = e

Below(s) == {r \in Slot : r < s}

Through(s) == {r \in Slot : r <= s}

\* The slots S begin with the first, and have no gap.
NoGap(S) == \A s \in S : Below(s) \subseteq S

\* Of the changes in L that are in force in slot s, the one in slot i is the last. It is to C.
LastChange(L, s, i, C) ==
  /\ <<i, s>> \in InForce
  /\ <<i, Configure(C)>> \in L
  /\ \A j \in Slot, D \in Configuration : <<j, s>> \in InForce /\ <<j, Configure(D)>> \in L => j <= i

\* C governs slot s, as far as L tells.
Governs(L, s, C) ==
  \/ \E i \in Slot : LastChange(L, s, i, C)
  \/ C = Initial /\ \A i \in Slot, D \in Configuration : <<i, s>> \in InForce => <<i, Configure(D)>> \notin L

\* A quorum of C is among the nodes N.
HasQuorum(C, N) == \E Q \in QuorumOf(C) : Q \subseteq N

-----------------------------------------------------------------------------
\* Definitions the actions rest on. A mutant replaces one of them.

\* A node has promised no ballot above b.
MayVote(n, b) == \A c \in promised[n] : c <= b

\* The same, for an answer from knowledge.
MayAnswer(n, b) == MayVote(n, b)

\* A node opens only ballots of its own, above its promise.
MayPrepare(n, b) == Owner[b] = n /\ MayVote(n, b) /\ b \notin promised[n]

\* The slots that n does not know chosen.
Unknown(n) == Slot \ Slots(ledger[n])

\* The slots of which n says in a Promise that it tells its votes there.
Covers(n) == Unknown(n)

\* The proposer n knows all that the nodes N knew chosen when they promised b.
CaughtUp(n, b, N) == \A m \in N : Unknown(n) \subseteq covered[b][m]

\* An Opened in L makes the vote of ballot c in slot s void for the president of b.
IsVoid(L, b, s, c) == \E t \in Slot, f \in Ballot : <<t, Opened(f)>> \in L /\ t < s /\ c < f /\ f <= b

\* A vote of ballot e may stand for one of ballot c.
Outranks(e, c) == c <= e

\* The nodes N are a quorum of each configuration that, by L, governs a slot beyond L.
HearsGovernors(L, N) == \A s \in Slot \ Slots(L), C \in Configuration : Governs(L, s, C) => HasQuorum(C, N)

\* The nodes N are a quorum of each configuration that the plan proposes again.
HearsPlanned(plan, N) == \A s \in Slot, C \in Configuration : <<s, Configure(C)>> \in plan => HasQuorum(C, N)

\* The last Opened in L is not above b: each higher one is followed by one that is not.
NotOver(L, b) ==
  \A t \in Slot, f \in Ballot : <<t, Opened(f)>> \in L /\ b < f =>
    \E u \in Slot, g \in Ballot : <<u, Opened(g)>> \in L /\ t < u /\ g <= b

\* A president proposes where it knows who governs.
MayProposeIn(n, s) == \A i \in Slot : <<i, s>> \in InForce => i \in Slots(ledger[n])

\* A president opens after all that it must propose again.
MayOpenIn(s, plan) == Slots(plan) \subseteq Below(s)

\* A president changes the voters only after it has opened.
MayChangeIn(b, s, proposals) == \E t \in Below(s) : <<t, Opened(b)>> \in proposals

\* Slot s is the next in the ledger of n.
IsNext(n, s) == s \in Unknown(n) /\ Below(s) \subseteq Slots(ledger[n])

\* A president counts answers for the slots in their order.
InOrder(n, s) == IsNext(n, s)

\* A follower's vote of ballot c is the chosen decree if the president of b says that the slot is chosen.
TellsTheDecree(c, b) == c = b

\* Only a node that does not preside takes chosen decrees from others.
MayBeTold(n) == presiding[n] = {}

\* A snapshot stands only for what its node knows chosen.
MayTruncate(n, s) == s \in Slots(ledger[n])

\* What stays of a ledger in a crash, at the least.
Durable(n) == snapshot[n]

\* A crash ends a presidency.
AfterRestart(ballots) == {}

-----------------------------------------------------------------------------
\* Actions

Init == /\ \A n \in Node : /\ promised[n] = {} /\ votes[n] = {} /\ snapshot[n] = {}
                           /\ ledger[n] = {} /\ preparing[n] = {} /\ presiding[n] = {}
        /\ \A b \in Ballot : /\ promises[b] = {} /\ proposed[b] = {} /\ decided[b] = {}
                             /\ knew[b] = {} /\ heard[b] = {} /\ again[b] = {} /\ past[b] = {}
                             /\ \A n \in Node : covered[b][n] = {} /\ told[b][n] = {}
                             /\ \A s \in Slot : voted[b][s] = {} /\ answered[b][s] = {}
        /\ \A s \in Slot : first[s] = {}
        /\ chosen = {} /\ presided = {}

\* A node takes part in no ballot below b any more.
Binds(n, b) == promised' = [promised EXCEPT ![n] = @ \cup {c \in Ballot : c <= b}]

\* A node promises b, and tells its votes in the slots that it does not know chosen.
Promises(n, b) ==
  /\ Binds(n, b)
  /\ promises' = [promises EXCEPT ![b] = @ \cup {n}]
  /\ covered' = [covered EXCEPT ![b][n] = @ \cup Covers(n)]
  /\ told' = [told EXCEPT ![b][n] = @ \cup {<<s, c>> \in votes[n] : s \in Unknown(n)}]

Prepare(n, b) ==
  /\ MayPrepare(n, b)
  /\ preparing' = [preparing EXCEPT ![n] = {b}]
  /\ presiding' = [presiding EXCEPT ![n] = {}]
  /\ Promises(n, b)
  /\ UNCHANGED <<votes, snapshot, ledger, proposed, accepting, choosing, presidency>>

Promise(n, b) ==
  /\ MayVote(n, b)
  /\ Promises(n, b)
  /\ UNCHANGED <<votes, snapshot, ledger, proposer, proposed, accepting, choosing, presidency>>

\* One of the nodes N has told b of a vote for d in slot s, in ballot e.
Reported(b, N, s, e, d) == <<s, d>> \in proposed[e] /\ \E m \in N : <<s, e>> \in told[b][m]

\* The plan is what n must propose again, if it heard the nodes N: in each slot that it does not
\* know, the decree of the highest vote that is not void.
IsRecovery(n, b, N, plan) ==
  /\ OnePerSlot(plan)
  /\ \A <<s, d>> \in plan : \E e \in Ballot : Reported(b, N, s, e, d)
  /\ \A m \in N : \A <<s, c>> \in told[b][m] :
       \/ s \notin Unknown(n)
       \/ IsVoid(ledger[n] \cup plan, b, s, c)
       \/ \E e \in Ballot, d \in Decree : Outranks(e, c) /\ Reported(b, N, s, e, d) /\ <<s, d>> \in plan

\* What ballot b may carry in slot s: what its plan has there; else its Opened, a change, or anything else.
Fits(b, s, d, plan, proposals) ==
  IF s \in Slots(plan) THEN <<s, d>> \in plan
  ELSE /\ \A f \in Ballot : d = Opened(f) => f = b /\ MayOpenIn(s, plan)
       /\ \A C \in Configuration : d = Configure(C) => MayChangeIn(b, s, proposals)

\* The president n may propose d in slot s.
MayPropose(n, b, s, d) == s \in Unknown(n) /\ MayProposeIn(n, s) /\ Fits(b, s, d, again'[b], proposed'[b])

\* A proposer becomes president, with the promises of any nodes N that suffice, and makes its first proposals.
Preside(n, b) ==
  LET N    == heard'[b]
      plan == again'[b]
      new  == proposed'[b] \ proposed[b]
  IN /\ b \in preparing[n]
     /\ preparing' = [preparing EXCEPT ![n] = {}]
     /\ presiding' = [presiding EXCEPT ![n] = {b}]
     /\ N \subseteq promises[b]
     /\ CaughtUp(n, b, N)
     /\ NotOver(ledger[n], b)
     /\ HearsGovernors(ledger[n], N)
     /\ HearsPlanned(plan, N)
     /\ IsRecovery(n, b, N, plan)
     /\ OnePerSlot(new)
     /\ \A <<s, d>> \in new : MayPropose(n, b, s, d)
     /\ proposed' = [proposed EXCEPT ![b] = @ \cup new]
     /\ presided' = presided \cup {b}
     /\ knew' = [knew EXCEPT ![b] = ledger[n]]
     /\ heard' = [heard EXCEPT ![b] = N]
     /\ again' = [again EXCEPT ![b] = plan]
     /\ past' = [past EXCEPT ![b] = Slots(chosen)]
     /\ UNCHANGED <<acceptor, ledger, promising, accepting, choosing>>

Propose(n, b, s, d) ==
  /\ b \in presiding[n]
  /\ s \notin Slots(proposed[b])
  /\ proposed' = [proposed EXCEPT ![b] = @ \cup {<<s, d>>}]
  /\ MayPropose(n, b, s, d)
  /\ UNCHANGED <<acceptor, ledger, proposer, promising, accepting, choosing, presidency>>

Vote(n, b, s) ==
  /\ s \in Slots(proposed[b])
  /\ MayVote(n, b)
  /\ votes' = [votes EXCEPT ![n] = {<<r, c>> \in @ : r # s} \cup {<<s, b>>}]
  /\ Binds(n, b)
  /\ voted' = [voted EXCEPT ![b][s] = @ \cup {n}]
  /\ UNCHANGED <<snapshot, ledger, proposer, promising, proposed, answered, choosing, presidency>>

AnswerKnown(n, b, s) ==
  /\ s \in Slots(proposed[b])
  /\ s \notin Unknown(n)
  /\ MayAnswer(n, b)
  /\ answered' = [answered EXCEPT ![b][s] = @ \cup {n}]
  /\ UNCHANGED <<acceptor, ledger, proposer, promising, proposed, voted, choosing, presidency>>

\* The nodes that have answered Accepted.
Accepted(b, s) == voted[b][s] \cup answered[b][s]

Choose(n, b, s, d) ==
  /\ b \in presiding[n]
  /\ <<s, d>> \in proposed[b]
  /\ decided' = [decided EXCEPT ![b] = @ \cup {s}]
  /\ InOrder(n, s)
  /\ \E C \in Configuration : Governs(ledger[n], s, C) /\ HasQuorum(C, Accepted(b, s))
  /\ ledger' = [ledger EXCEPT ![n] = @ \cup {<<s, d>>}]
  /\ chosen' = chosen \cup {<<s, d>>}
  /\ first' = [first EXCEPT ![s] = IF s \in Slots(chosen) THEN @ ELSE {b}]
  /\ UNCHANGED <<acceptor, proposer, promising, proposed, accepting, presidency>>

\* The slots that the president of b knows chosen, and may say so.
Announced(b) == Slots(knew[b]) \cup decided[b]

\* A follower hears how far the ledger is chosen, and takes the decrees from its own votes.
Learn(n, b) ==
  LET new == ledger'[n] \ ledger[n]
  IN /\ MayBeTold(n)
     /\ ledger' = [ledger EXCEPT ![n] = @ \cup new]
     /\ NoGap(Slots(ledger'[n]))
     /\ \A <<s, d>> \in new :
          /\ s \in Announced(b)
          /\ \E c \in Ballot : <<s, c>> \in votes[n] /\ TellsTheDecree(c, b) /\ <<s, d>> \in proposed[c]
     /\ UNCHANGED <<acceptor, proposer, promising, proposed, accepting, choosing, presidency>>

CatchUp(n, s, d) ==
  /\ <<s, d>> \in chosen
  /\ MayBeTold(n)
  /\ IsNext(n, s)
  /\ ledger' = [ledger EXCEPT ![n] = @ \cup {<<s, d>>}]
  /\ UNCHANGED <<acceptor, proposer, promising, proposed, accepting, choosing, presidency>>

\* A snapshot through slot s replaces the votes there.
Replaces(n, s) ==
  /\ snapshot' = [snapshot EXCEPT ![n] = @ \cup Through(s)]
  /\ votes' = [votes EXCEPT ![n] = {<<r, c>> \in @ : s < r}]

Truncate(n, s) ==
  /\ MayTruncate(n, s)
  /\ Replaces(n, s)
  /\ UNCHANGED <<promised, ledger, proposer, promising, proposed, accepting, choosing, presidency>>

Install(n, s) ==
  /\ s \in Slots(chosen)
  /\ s \in Unknown(n)
  /\ MayBeTold(n)
  /\ Replaces(n, s)
  /\ ledger' = [ledger EXCEPT ![n] = {<<r, d>> \in chosen : r <= s}]
  /\ UNCHANGED <<promised, proposer, promising, proposed, accepting, choosing, presidency>>

\* A node loses its ballot, and any upper part of its ledger above its snapshot.
Restart(n) ==
  LET kept == ledger'[n]
  IN /\ preparing' = [preparing EXCEPT ![n] = {}]
     /\ presiding' = [presiding EXCEPT ![n] = AfterRestart(@)]
     /\ ledger' = [ledger EXCEPT ![n] = kept]
     /\ kept \subseteq ledger[n]
     /\ NoGap(Slots(kept))
     /\ Durable(n) \subseteq Slots(kept)
     /\ UNCHANGED <<acceptor, promising, proposed, accepting, choosing, presidency>>

Next == \/ \E n \in Node, b \in Ballot : Prepare(n, b)
        \/ \E n \in Node, b \in Ballot : Promise(n, b)
        \/ \E n \in Node, b \in Ballot : Preside(n, b)
        \/ \E n \in Node, b \in Ballot, s \in Slot, d \in Decree : Propose(n, b, s, d)
        \/ \E n \in Node, b \in Ballot, s \in Slot : Vote(n, b, s)
        \/ \E n \in Node, b \in Ballot, s \in Slot : AnswerKnown(n, b, s)
        \/ \E n \in Node, b \in Ballot, s \in Slot, d \in Decree : Choose(n, b, s, d)
        \/ \E n \in Node, b \in Ballot : Learn(n, b)
        \/ \E n \in Node, s \in Slot, d \in Decree : CatchUp(n, s, d)
        \/ \E n \in Node, s \in Slot : Truncate(n, s)
        \/ \E n \in Node, s \in Slot : Install(n, s)
        \/ \E n \in Node : Restart(n)

Spec == Init /\ [][Next]_vars /\ []TypeOK

-----------------------------------------------------------------------------

\* Whatever a node knows is chosen, and no slot has two chosen decrees. No step takes a decree
\* out of `chosen', so no two nodes ever know different decrees in one slot.
AGREEMENT == OnePerSlot(chosen) /\ \A n \in Node : ledger[n] \subseteq chosen
=============================================================================
