------------------------ MODULE MultiPaxosRefinement ------------------------
(***************************************************************************)
(* MultiPaxos is Agreement: each of its steps is a step of the proved      *)
(* model, or changes nothing that this model sees. TLC checks that on the  *)
(* models MCProved*.                                                       *)
(*                                                                         *)
(* `image' is the state as Agreement sees it. Most of it is computed from  *)
(* the variables of MultiPaxos. The rest records what a president had when *)
(* it began. No step of MultiPaxos depends on it, or is prevented by it.   *)
(***************************************************************************)
EXTENDS MCChange, MCVoid

VARIABLE image

\* A sequence of decrees, as a set of pairs.
Pairs(decrees) == {<<s, decrees[s]>> : s \in 1 .. Len(decrees)}

\* The votes v of a node or of a Promise, as pairs <<slot, ballot>>.
Cast(v) == {<<s, v[s].ballot>> : s \in {r \in Slot : v[r].ballot # 0}}

\* The state, given what each president had when it began, and which ballots were the first to choose.
ImageWith(began, first) ==
  LET from(b, n)  == {m \in Sent("Promise") : m.ballot = b /\ m.by = n}
      accepts     == Sent("Accept")
      proposed(b) == {<<m.slot, m.decree>> : m \in {k \in accepts : k.ballot = b}}
      decided(b)  == {s \in Slot : s > Cardinality(began[b].knew) /\ ChosenThroughOf(b, s) \subseteq msgs}
      answers(v)  == [b \in Ballot |-> [s \in Slot |-> {n \in Node : AcceptedBy(n, b, s, v) \in msgs}]]
  IN [promised  |-> [n \in Node |-> {b \in Ballot : b <= promised[n]}],
      votes     |-> [n \in Node |-> Cast(votes[n])],
      snapshot  |-> [n \in Node |-> {s \in Slot : s <= snapshot[n]}],
      ledger    |-> [n \in Node |-> Pairs(ledger[n])],
      preparing |-> [n \in Node |-> {b \in Ballot : b = ballot[n] /\ next[n] = 0}],
      presiding |-> [n \in Node |-> {b \in Ballot : b = Presides(n)}],
      promises  |-> [b \in Ballot |-> {n \in Node : from(b, n) # {}}],
      covered   |-> [b \in Ballot |-> [n \in Node |-> {s \in Slot : \E m \in from(b, n) : s > m.chosenThrough}]],
      told      |-> [b \in Ballot |-> [n \in Node |-> UNION {Cast(m.votes) : m \in from(b, n)}]],
      proposed  |-> [b \in Ballot |-> proposed(b)],
      voted     |-> answers(TRUE),
      answered  |-> answers(FALSE),
      decided   |-> [b \in Ballot |-> decided(b)],
      chosen    |-> UNION {{p \in proposed(b) : p[1] \in decided(b)} : b \in Ballot},
      began     |-> began,
      first     |-> [s \in Slot |-> IF first[s] = {} THEN {b \in Ballot : s \in decided(b)} ELSE first[s]]]

\* What a ballot has before it has a president.
Nothing == [presided |-> FALSE, knew |-> {}, heard |-> {}, again |-> {}, past |-> {}]

\* What n has in the step in which it begins to preside. If no promises explain the step, TLC stops with an error.
Beginning(n) ==
  LET promises == CHOOSE P \in SUBSET {m \in Sent("Promise") : m.ballot = ballot[n]} : PresideWith(n, P)
      plan     == Recovery(n, promises)
  IN [presided |-> TRUE,
      knew     |-> Pairs(ledger[n]),
      heard    |-> {m.by : m \in promises},
      again    |-> {<<s, plan[s].decree>> : s \in {r \in Slot : r > ChosenThrough(n) /\ plan[r].decree # None}},
      past     |-> {p[1] : p \in image.chosen}]

\* The same of all ballots, after a step.
Began == [b \in Ballot |-> IF Presides(Owner[b]) # b /\ Presides(Owner[b])' = b
                           THEN Beginning(Owner[b]) ELSE image.began[b]]

\* MultiPaxos, with its image.
Watched ==
  /\ Init /\ image = ImageWith([b \in Ballot |-> Nothing], [s \in Slot |-> {}])
  /\ [][Next /\ \E began \in {Began}, first \in {image.first} : image' = ImageWith(began, first)']_<<vars, image>>

Configurations == Configuration \cup {Initial}

Decrees == Decree \cup {Configure(Initial)}

Ahead == {<<i, s>> \in Slot \X Slot : i + Alpha <= s}

Proved == INSTANCE Agreement WITH
  Configuration <- Configurations, Decree <- Decrees, InForce <- Ahead, Quorum <- SUBSET Node,
  Owner     <- [b \in Ballot |-> Owner[b]],
  promised  <- image.promised,  votes     <- image.votes,     snapshot <- image.snapshot, ledger  <- image.ledger,
  preparing <- image.preparing, presiding <- image.presiding, promises <- image.promises, covered <- image.covered,
  told      <- image.told,      proposed  <- image.proposed,  voted    <- image.voted,    answered <- image.answered,
  decided   <- image.decided,   chosen    <- image.chosen,    first    <- image.first,
  presided  <- {b \in Ballot : image.began[b].presided},
  knew      <- [b \in Ballot |-> image.began[b].knew],
  heard     <- [b \in Ballot |-> image.began[b].heard],
  again     <- [b \in Ballot |-> image.began[b].again],
  past      <- [b \in Ballot |-> image.began[b].past]

ASSUME Proved!Constants /\ Proved!Assumptions

RefinesAgreement == Proved!Spec
=============================================================================
