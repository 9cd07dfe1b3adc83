-------------------------- MODULE AgreementMutants --------------------------
(* Rules of Agreement, broken one at a time by the lines of mutants.txt. *)
EXTENDS AgreementProof

\* Two quorums need not share a node.
QuorumsApart == TRUE

\* A node opens a ballot again that it has promised.
ReopenOwnBallot(n, b) == Owner[b] = n /\ MayVote(n, b)

\* A node votes below its promise.
VoteBelowPromise(n, b) == TRUE

\* A node answers from knowledge below its promise.
AnswerBelowPromise(n, b) == TRUE

\* A node that has dropped its votes answers as if it had never voted.
DroppedVotesUntold(n) == Slot

\* A proposer does not wait until it knows what its promises know.
NeverMindCatchUp(n, b, N) == TRUE

\* A proposer takes any vote that is reported, not the highest.
LowestVote(e, c) == TRUE

\* Votes of the very ballot that opened count as void.
TooManyVoid(L, b, s, c) == \E t \in Slot, f \in Ballot : <<t, Opened(f)>> \in L /\ t < s /\ c <= f /\ f <= b

\* An Opened makes votes void in the slots before it too.
VoidBeforeOpened(L, b, s, c) == \E t \in Slot, f \in Ballot : <<t, Opened(f)>> \in L /\ c < f /\ f <= b

\* A president opens in a gap between the decrees that it proposes again.
OpenInAGap(s, plan) == TRUE

\* A proposer hears only those who govern the next slot.
NewQuorumUnheard(L, N) ==
  \A s \in Slot \ Slots(L), C \in Configuration : Below(s) \subseteq Slots(L) /\ Governs(L, s, C) => HasQuorum(C, N)

\* A proposer does not mind configurations that it must propose again.
IgnoreVotedConfigurations(plan, N) == TRUE

\* A node presides in a ballot below an Opened that it knows.
PresidesPastOpened(L, b) == TRUE

\* A president changes the voters before it has opened.
ChangeBeforeOpening(b, s, proposals) == TRUE

\* A president proposes without knowing who governs the slot.
BeyondAlpha(n, s) == TRUE

\* A president counts a slot before those below it.
OutOfOrder(n, s) == s \in Unknown(n)

\* A follower takes its vote for the chosen decree, whatever ballot it is of.
AnyVoteTells(c, b) == TRUE

\* A president takes chosen decrees from others.
PresidentIsTold(n) == TRUE

\* A node drops votes in slots that it does not know chosen.
TruncateUnknown(n, s) == TRUE

\* A snapshot does not outlive a crash.
SnapshotLost(n) == {}

\* A president goes on after a crash.
StillPresident(ballots) == ballots
=============================================================================
