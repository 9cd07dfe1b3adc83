--------------------------- MODULE AgreementProof ---------------------------
(***************************************************************************)
(* Why AGREEMENT always holds. docs/proof.md tells the same in English,    *)
(* with the same names; Rules says how to read a LEMMA.                    *)
(***************************************************************************)
EXTENDS Agreement, Rules

\* The invariant: nodes

\* A ballot has one owner, who has promised it, and who presides in it at most once.
B1 == \A n \in Node, b \in Ballot :
        /\ b \in preparing[n] => Owner[b] = n /\ b \in promised[n] /\ b \notin presided
        /\ b \in presiding[n] => Owner[b] = n /\ b \in presided /\ presiding[n] = {b}
        /\ b \in presided => b \in promised[Owner[b]]

\* Nothing happens in a ballot before it has a president.
NOT_BEGUN == \A b \in Ballot \ presided : proposed[b] = {} /\ decided[b] = {} /\ heard[b] = {} /\ knew[b] = {}

\* A president knows what it knew at first, and what it has counted since.
PRESIDENT_KNOWS == \A n \in Node : \A b \in presiding[n] : Slots(ledger[n]) = Announced(b)

\* What a node knows is a beginning of what is chosen.
PREFIX == \A n \in Node : ledger[n] \subseteq chosen /\ NoGap(Slots(ledger[n]))

\* So is what a president knew.
KNEW_PREFIX == \A b \in Ballot : knew[b] \subseteq chosen /\ NoGap(Slots(knew[b]))

\* A node knows what its snapshot stands for.
SNAPSHOT_KNOWN == \A n \in Node : snapshot[n] \subseteq Slots(ledger[n])

\* The invariant: acceptors

\* Only a proposal gets an answer.
ANSWERS_PROPOSAL == \A b \in Ballot, s \in Slot : Accepted(b, s) # {} => s \in Slots(proposed[b])

\* A vote on disk is for a proposal, and is a promise too.
VOTE_BINDS == \A n \in Node : \A <<s, b>> \in votes[n] : s \in Slots(proposed[b]) /\ b \in promised[n]

\* A node keeps its highest vote until a snapshot replaces it.
VOTE_KEPT == \A c \in Ballot, s \in Slot : \A n \in voted[c][s] :
               s \in snapshot[n] \/ \E e \in Ballot : c <= e /\ <<s, e>> \in votes[n]

\* A node that has sent a Promise is bound by it.
PROMISE_BINDS == \A b \in Ballot, n \in Node :
                   n \in promises[b] \cup heard[b] \/ covered[b][n] # {} => b \in promised[n]

\* A Promise tells of proposals, and of none in a higher ballot.
TELLS_TRUTH == \A b \in Ballot, n \in Node : \A <<s, e>> \in told[b][n] : s \in Slots(proposed[e]) /\ e <= b

\* A Promise of b stays the whole truth about votes below b.
P1A == \A b, c \in Ballot, s \in Slot : \A n \in voted[c][s] :
         c < b /\ s \in covered[b][n] => \E e \in Ballot : c <= e /\ <<s, e>> \in told[b][n]

\* An answer from knowledge comes after the choice. So does a higher ballot that hears this node.
ANSWER_IS_LATE == \A c \in Ballot, s \in Slot : \A n \in answered[c][s] :
                    s \in Slots(chosen) /\ \A b \in Ballot : c < b /\ n \in heard[b] => s \in past[b]

\* The invariant: presidents

\* A ballot carries at most one decree in a slot.
ONE_DECREE == \A b \in Ballot : OnePerSlot(proposed[b]) /\ OnePerSlot(again[b])

\* A president proposes beyond what it knew, after the slots that decide who governs there are chosen.
PROPOSED_IN_TURN == \A b \in Ballot : \A s \in Slots(proposed[b]) :
                      s \notin Slots(knew[b]) /\ \A i \in Slot : <<i, s>> \in InForce => i \in Slots(chosen)

\* A president keeps to its plan.
PROPOSAL_FITS == \A b \in Ballot : \A <<s, d>> \in proposed[b] : Fits(b, s, d, again[b], proposed[b])

\* An Opened that is proposed again was proposed by its own ballot, which is lower.
OPENED_IS_OWN == \A b, f \in Ballot, t \in Slot :
                   <<t, Opened(f)>> \in again[b] => f < b /\ <<t, Opened(f)>> \in proposed[f]

\* A president has heard a quorum of each configuration that, as far as it knew, was still to govern.
HEARD_GOVERNORS == \A b \in presided : HearsGovernors(knew[b], heard[b])

\* It has also heard one of each configuration that it had to propose again.
HEARD_PLANNED == \A b \in presided : HearsPlanned(again[b], heard[b])

\* No presidency began that its own ledger said was over.
NOT_OVER == \A b \in Ballot : NotOver(knew[b], b)

\* Ballot e has opened in slot s or before it, so it found nothing to propose again in s.
HasOpened(e, s) == \E t \in Through(s) : <<t, Opened(e)>> \in proposed[e]

\* A president does not overlook the vote of a node that it heard. It follows that vote or a
\* higher one; or a higher ballot has opened, and the vote is void. That ballot began before it.
B3 == \A b, c \in Ballot, s \in Slot : \A n \in voted[c][s] :
        c < b /\ n \in heard[b] /\ s \notin Slots(knew[b]) =>
          \E e \in Ballot :
            /\ e < b
            /\ s \in past[e] => s \in past[b]
            /\ \/ c <= e /\ \E d \in Decree : <<s, d>> \in proposed[e] /\ <<s, d>> \in again[b]
               \/ c < e /\ HasOpened(e, s)

\* The invariant: choices

\* What a president has counted is chosen, as it proposed it. It counts in the order of the slots.
DECIDED == \A b \in Ballot : \A s \in decided[b] :
             /\ \E d \in Decree : <<s, d>> \in proposed[b] /\ <<s, d>> \in chosen
             /\ Below(s) \subseteq Announced(b)

\* What was chosen stays chosen.
PAST_CHOSEN == \A b \in Ballot : past[b] \subseteq Slots(chosen)

\* Some ballot was the first to choose a slot, and it began before that.
FIRST == \A s \in Slot : /\ s \in Slots(chosen) <=> first[s] # {}
                         /\ \A a \in first[s] : s \in decided[a] /\ s \notin past[a]

\* The nodes N are a quorum of the configuration that governs s.
Suffice(N, s) == \E C \in Configuration : Governs(chosen, s, C) /\ HasQuorum(C, N)

\* It did so with real votes.
FIRST_BY_VOTES == \A s \in Slot : \A a \in first[s] : Suffice(voted[a][s], s)

\* If c proposed only after a higher ballot had chosen a slot, nobody answers whom that ballot heard.
OVERTAKEN == \A r, s \in Slot, c \in Ballot : \A a \in first[r] :
               c < a /\ (r \in Slots(knew[c]) \/ <<r, s>> \in InForce) => \A n \in heard[a] : n \notin Accepted(c, s)

\* No slot has two chosen decrees.
ONE_CHOSEN == OnePerSlot(chosen)

Inv == /\ B1 /\ NOT_BEGUN /\ PRESIDENT_KNOWS /\ PREFIX /\ KNEW_PREFIX /\ SNAPSHOT_KNOWN
       /\ ANSWERS_PROPOSAL /\ VOTE_BINDS /\ VOTE_KEPT /\ PROMISE_BINDS /\ TELLS_TRUTH /\ P1A /\ ANSWER_IS_LATE
       /\ ONE_DECREE /\ PROPOSED_IN_TURN /\ PROPOSAL_FITS /\ OPENED_IS_OWN /\ HEARD_GOVERNORS /\ HEARD_PLANNED
       /\ NOT_OVER /\ B3 /\ DECIDED /\ PAST_CHOSEN /\ FIRST /\ FIRST_BY_VOTES /\ OVERTAKEN /\ ONE_CHOSEN

-----------------------------------------------------------------------------
\* What follows from the invariant at once

\* Each Opened comes from its own ballot, and no lower ballot proposes it.
LEMMA OpenedHasOrigin == Inv =>
  \A b, f \in Ballot, t \in Slot :
    <<t, Opened(f)>> \in proposed[b] => f <= b /\ <<t, Opened(f)>> \in proposed[f]
BY PROPOSAL_FITS, OPENED_IS_OWN

\* From the slot of its Opened on, a president knew nothing and had nothing to propose again.
LEMMA NothingAfterOpened == Inv =>
  \A b \in Ballot, s \in Slot : HasOpened(b, s) => b \in presided /\ s \notin Slots(knew[b] \cup again[b])
BY PROPOSAL_FITS, OPENED_IS_OWN, PROPOSED_IN_TURN, KNEW_PREFIX, NOT_BEGUN

\* What is chosen is a proposal of the first ballot that chose there.
LEMMA ChosenByFirst == Inv =>
  \A <<s, d>> \in chosen : \E a \in first[s] : <<s, d>> \in proposed[a]
BY FIRST, DECIDED, ONE_CHOSEN

\* That ballot knew all slots below, so what is chosen has no gap.
LEMMA ChosenInOrder == Inv => NoGap(Slots(chosen))
BY FIRST, DECIDED, KNEW_PREFIX

\* When it began, it knew neither this slot nor a later one.
LEMMA FirstDidNotKnow == Inv =>
  \A r, s \in Slot : \A a \in first[r] : a \in presided /\ (r <= s => s \notin Slots(knew[a]))
BY FIRST, DECIDED, NOT_BEGUN, PROPOSED_IN_TURN, KNEW_PREFIX

-----------------------------------------------------------------------------
\* Changes of the voters: the quorum that a ballot hears meets the quorum that answers a lower one

\* Each president above the first to choose s knew the decree, or had to propose it again.
Inherited(s) == \A a \in first[s], b \in presided, d \in Decree :
                  a < b /\ <<s, d>> \in chosen => <<s, d>> \in knew[b] \cup again[b]

InheritedBelow(s) == \A r \in Below(s) : Inherited(r)

\* Ballot c has proposed in s, and its president knows all slots below.
HasReached(c, s) == s \in Slots(proposed[c]) /\ Below(s) \subseteq Announced(c)

\* The answers for c in s that b cannot miss: the votes, and all answers if b began before s was chosen.
Visible(c, s, b) == IF s \in past[b] THEN voted[c][s] ELSE Accepted(c, s)

\* Ballot c can choose s with such answers.
Carries(c, s, b) == HasReached(c, s) /\ Suffice(Visible(c, s, b), s)

\* The president of b has heard a quorum of C.
Hears(b, C) == HasQuorum(C, heard[b])

\* A quorum of C has answered c in s.
Answers(C, c, s) == HasQuorum(C, Accepted(c, s))

\* The change to C in slot i decides who governs s.
Decides(i, C, s) == LastChange(chosen, s, i, C)

HIDE DEF Inherited, HasReached, Carries, Hears, Answers, Decides

\* A president has heard the governors of s, if it knew the change that decides this, or had to propose it again.
LEMMA HearsGovernor == Inv =>
  \A b \in presided, s \in Slot, C \in Configuration :
    /\ s \notin Slots(knew[b]) /\ Governs(chosen, s, C)
    /\ \A i \in Slot : Decides(i, C, s) => <<i, Configure(C)>> \in knew[b] \cup again[b]
    => Hears(b, C)
BY HEARD_GOVERNORS, HEARD_PLANNED, KNEW_PREFIX DEF Hears, Decides

\* So has each president above the first to choose that change.
LEMMA HigherHearsGovernor == Inv =>
  \A b \in presided, i, s \in Slot, C \in Configuration : \A a \in first[i] :
    a < b /\ InheritedBelow(s) /\ Decides(i, C, s) /\ s \notin Slots(knew[b]) => Hears(b, C)
BY HearsGovernor, ALPHA DEF Inherited, Decides

\* If a made a change of its own, a lower ballot that gets there began with the Opened of a in its ledger.
LEMMA KnewOpened == Inv =>
  \A c \in Ballot, i, s \in Slot, C \in Configuration : \A a \in first[i] :
    c < a /\ Decides(i, C, s) /\ <<i, Configure(C)>> \notin again[a] /\ HasReached(c, s)
      => \E t \in Slot : <<t, Opened(a)>> \in proposed[a] /\ <<t, Opened(a)>> \in knew[c]
BY FIRST, DECIDED, ONE_CHOSEN, ONE_DECREE, PROPOSAL_FITS, KNEW_PREFIX, PROPOSED_IN_TURN, OpenedHasOrigin, ALPHA
   DEF Decides, HasReached

\* Once a has opened, only a higher ballot can be the first to choose an older Opened.
LEMMA OnlyHigherReopens == Inv =>
  \A a, g \in Ballot, u \in Slot :
    Inherited(u) /\ HasOpened(a, u) /\ <<u, Opened(g)>> \in chosen /\ g < a => \A x \in first[u] : a < x
BY NothingAfterOpened, FIRST, DECIDED, ONE_CHOSEN, PROPOSAL_FITS, DISTINCT DEF Inherited

\* So a ballot that began although it knew the Opened of a higher one knew a choice of a still higher one.
LEMMA KnewOfHigher == Inv =>
  \A a, c \in Ballot, s, t \in Slot :
    /\ c < a /\ <<t, Opened(a)>> \in proposed[a] /\ <<t, Opened(a)>> \in knew[c]
    /\ InheritedBelow(s) /\ HasReached(c, s)
    => \E u \in Below(s) : u \in Slots(knew[c]) /\ \E x \in first[u] : a < x
BY NOT_OVER, KNEW_PREFIX, PROPOSED_IN_TURN, FIRST, OnlyHigherReopens DEF HasReached

\* No quorum answers an overtaken ballot, if the ballot that overtook it has heard a quorum of the same nodes.
LEMMA NoQuorumForOvertaken == Inv =>
  \A c \in Ballot, r, s \in Slot, C \in Configuration : \A a \in first[r] :
    c < a /\ (r \in Slots(knew[c]) \/ <<r, s>> \in InForce) /\ Hears(a, C) => ~Answers(C, c, s)
BY OVERTAKEN, B2 DEF Hears, Answers

\* New voters answer no ballot below the first to choose them.
LEMMA NewVotersRefuseLower == Inv =>
  \A c \in Ballot, i, s \in Slot, C \in Configuration : \A a \in first[i] :
    InheritedBelow(s) /\ HasReached(c, s) /\ Decides(i, C, s) /\ Answers(C, c, s) => a <= c
BY KnewOpened, KnewOfHigher, HigherHearsGovernor, FirstDidNotKnow, HEARD_PLANNED, NoQuorumForOvertaken
   DEF Hears, Decides

\* So each president above c has heard a quorum of those who answer c.
LEMMA HearsWhoAnswers == Inv =>
  \A b \in presided, c \in Ballot, s \in Slot, C \in Configuration :
    /\ c < b /\ s \notin Slots(knew[b]) /\ InheritedBelow(s)
    /\ HasReached(c, s) /\ Governs(chosen, s, C) /\ Answers(C, c, s)
    => Hears(b, C)
BY NewVotersRefuseLower, HigherHearsGovernor, HearsGovernor, FIRST DEF Decides

\* So it has heard a node that really voted in c.
LEMMA QuorumsMeet == Inv =>
  \A b \in presided, c \in Ballot, s \in Slot :
    c < b /\ s \notin Slots(knew[b]) /\ InheritedBelow(s) /\ Carries(c, s, b) => \E n \in heard[b] : n \in voted[c][s]
BY HearsWhoAnswers, ANSWER_IS_LATE, B2 DEF Carries, Hears, Answers

-----------------------------------------------------------------------------
\* The two inductions: on ballots, within one on slots

\* The president of b had to propose again what a lower ballot carries in s, unless it knew the slot.
Safe(b, s) == \A c \in Ballot, d \in Decree :
                c < b /\ s \notin Slots(knew[b]) /\ <<s, d>> \in proposed[c] /\ Carries(c, s, b)
                  => <<s, d>> \in again[b]

SafeIfInherited(b) == b \in presided => \A s \in Slot : InheritedBelow(s) => Safe(b, s)

HIDE DEF SafeIfInherited

\* A ballot that began earlier sees no fewer answers.
LEMMA EarlierSeesMore == Inv =>
  \A b, c, e \in Ballot, s \in Slot : Carries(c, s, b) /\ (s \in past[e] => s \in past[b]) => Carries(c, s, e)
BY DEF Carries

LEMMA NextBallot == Inv =>
  \A b \in Ballot : (\A e \in Ballot : e < b => SafeIfInherited(e)) => SafeIfInherited(b)
BY QuorumsMeet, B3, EarlierSeesMore, NothingAfterOpened, PROPOSAL_FITS, PROPOSED_IN_TURN, ONE_DECREE, NOT_BEGUN
   DEF SafeIfInherited

LEMMA EachBallot == Inv => \A b \in Ballot : SafeIfInherited(b)
BY NextBallot, Induction(Ballot, {b \in Ballot : SafeIfInherited(b)})

\* The first ballot to choose a slot carries it for all ballots.
LEMMA FirstCarries == Inv => \A s \in Slot, b \in Ballot : \A a \in first[s] : Carries(a, s, b)
BY FIRST, FIRST_BY_VOTES, DECIDED DEF Carries, HasReached

LEMMA NextSlot == Inv => \A s \in Slot : InheritedBelow(s) => Inherited(s)
BY EachBallot, FirstCarries, FIRST, DECIDED, ONE_CHOSEN, KNEW_PREFIX DEF Inherited, SafeIfInherited

LEMMA EachSlot == Inv => \A s \in Slot : Inherited(s)
BY NextSlot, Induction(Slot, {s \in Slot : Inherited(s)})

\* A ballot that can choose a chosen slot carries the chosen decree, be it above the first to choose or below.
LEMMA NoRival == Inv =>
  \A c \in Ballot, s \in Slot, d, e \in Decree :
    <<s, d>> \in proposed[c] /\ HasReached(c, s) /\ Suffice(Accepted(c, s), s) /\ <<s, e>> \in chosen => d = e
BY EachBallot, EachSlot, ChosenByFirst, FIRST, PROPOSAL_FITS, PROPOSED_IN_TURN, ONE_DECREE, NOT_BEGUN
   DEF Inherited, SafeIfInherited, Carries

\* A president that knows all slots below s knows who governs s.
LEMMA KnowsWhoGoverns == Inv =>
  \A n \in Node, s \in Slot, C \in Configuration :
    Below(s) \subseteq Slots(ledger[n]) /\ Governs(ledger[n], s, C) => Governs(chosen, s, C)
BY PREFIX, ONE_CHOSEN, ALPHA

\* So a president chooses either what is chosen, or in the next slot and with real votes.
LEMMA ChoosesOldOrNext == Inv =>
  \A n \in Node, s \in Slot, d \in Decree, C \in Configuration : \A b \in presiding[n] :
    <<s, d>> \in proposed[b] /\ InOrder(n, s) /\ Governs(ledger[n], s, C) /\ HasQuorum(C, Accepted(b, s))
      => \/ <<s, d>> \in chosen
         \/ Slots(chosen) \subseteq Below(s) /\ Governs(chosen, s, C) /\ HasQuorum(C, voted[b][s])
BY NoRival, KnowsWhoGoverns, PRESIDENT_KNOWS, ChosenInOrder, ANSWER_IS_LATE DEF HasReached

-----------------------------------------------------------------------------
\* Each step keeps the invariant

Kept(P) == Inv /\ Next => P'

LEMMA Kept(NOT_BEGUN)        BY B1
LEMMA Kept(PRESIDENT_KNOWS)  BY B1, NOT_BEGUN
LEMMA Kept(PREFIX)           BY ChosenInOrder, DECIDED, PROPOSED_IN_TURN, ONE_DECREE
LEMMA Kept(KNEW_PREFIX)      BY PREFIX
LEMMA Kept(SNAPSHOT_KNOWN)   BY PREFIX, ChosenInOrder
LEMMA Kept(VOTE_KEPT)        BY VOTE_BINDS
LEMMA Kept(TELLS_TRUTH)      BY VOTE_BINDS
LEMMA Kept(P1A)              BY VOTE_KEPT, SNAPSHOT_KNOWN, PROMISE_BINDS
LEMMA Kept(ANSWER_IS_LATE)   BY PREFIX, PROMISE_BINDS
LEMMA Kept(ONE_DECREE)       BY B1, NOT_BEGUN
LEMMA Kept(PROPOSED_IN_TURN) BY B1, NOT_BEGUN, PREFIX, PRESIDENT_KNOWS
LEMMA Kept(PROPOSAL_FITS)    BY B1, NOT_BEGUN
LEMMA Kept(OPENED_IS_OWN)    BY B1, NOT_BEGUN, TELLS_TRUTH, OpenedHasOrigin
LEMMA Kept(B3)               BY B1, NOT_BEGUN, P1A, PROMISE_BINDS, TELLS_TRUTH, PAST_CHOSEN, PREFIX,
                                ChosenByFirst, OpenedHasOrigin
LEMMA Kept(DECIDED)          BY B1, NOT_BEGUN, PRESIDENT_KNOWS
LEMMA Kept(FIRST)            BY B1, NOT_BEGUN, PAST_CHOSEN
LEMMA Kept(FIRST_BY_VOTES)   BY ChoosesOldOrNext, FIRST, ALPHA
LEMMA Kept(OVERTAKEN)        BY B1, NOT_BEGUN, PROMISE_BINDS, ANSWERS_PROPOSAL, PROPOSED_IN_TURN, KNEW_PREFIX, FIRST
LEMMA Kept(ONE_CHOSEN)       BY ChoosesOldOrNext

THEOREM Inv => AGREEMENT BY ONE_CHOSEN, PREFIX
=============================================================================
