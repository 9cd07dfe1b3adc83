------------------------ MODULE MultiPaxosRefinement ------------------------
(***************************************************************************)
(* MultiPaxos is Agreement: each of its steps is a step of the proved      *)
(* model, or changes nothing that this model sees. TLC checks that on the  *)
(* models MCProved*.                                                       *)
(*                                                                         *)
(* The variables here record the steps of MultiPaxos as Agreement sees     *)
(* them. No step of MultiPaxos depends on them, or is prevented by them.   *)
(***************************************************************************)
EXTENDS MCChange, MCVoid

VARIABLES nodes, promises, covered, told, proposed, voted, answered, decided, chosen, first,
          presided, knew, heard, again, past

record == <<nodes, promises, covered, told, proposed, voted, answered, decided, chosen, first,
            presided, knew, heard, again, past>>

\* A sequence of decrees, as a set of pairs.
Pairs(decrees) == {<<s, decrees[s]>> : s \in 1 .. Len(decrees)}

\* The votes v of a node or of a Promise, as pairs <<slot, ballot>>.
Cast(v) == {<<s, v[s].ballot>> : s \in {r \in Slot : v[r].ballot # 0}}

\* The state of the nodes.
Nodes == [promised  |-> [n \in Node |-> 1 .. promised[n]],
          votes     |-> [n \in Node |-> Cast(votes[n])],
          snapshot  |-> [n \in Node |-> 1 .. snapshot[n]],
          ledger    |-> [n \in Node |-> Pairs(ledger[n])],
          preparing |-> [n \in Node |-> IF next[n] = 0 THEN {ballot[n]} \ {0} ELSE {}],
          presiding |-> [n \in Node |-> {Presides(n)} \ {0}]]

\* Those of the messages M that are of this type and ballot.
Of(M, type, b) == {m \in M : m.type = type /\ m.ballot = b}

\* The new messages M are added to those of their kind.
RecordPromises(M) ==
  IF \A m \in M : m.type # "Promise" THEN UNCHANGED <<promises, covered, told>>
  ELSE LET from(b, n) == {m \in Of(M, "Promise", b) : m.by = n}
       IN /\ promises' = [b \in Ballot |-> promises[b] \cup {m.by : m \in Of(M, "Promise", b)}]
          /\ covered' = [b \in Ballot |-> [n \in Node |->
                           covered[b][n] \cup UNION {m.chosenThrough + 1 .. LastSlot : m \in from(b, n)}]]
          /\ told' = [b \in Ballot |-> [n \in Node |-> told[b][n] \cup UNION {Cast(m.votes) : m \in from(b, n)}]]

RecordAnswers(M) ==
  IF \A m \in M : m.type # "Accepted" THEN UNCHANGED <<voted, answered>>
  ELSE LET by(b, s, v) == {m.by : m \in {k \in Of(M, "Accepted", b) : k.slot = s /\ k.voted = v}}
       IN /\ voted' = [b \in Ballot |-> [s \in Slot |-> voted[b][s] \cup by(b, s, TRUE)]]
          /\ answered' = [b \in Ballot |-> [s \in Slot |-> answered[b][s] \cup by(b, s, FALSE)]]

RecordProposals(M) == proposed' = [b \in Ballot |-> proposed[b] \cup {<<m.slot, m.decree>> : m \in Of(M, "Accept", b)}]

\* If a president's ledger has grown, it has chosen.
RecordChoice ==
  LET choosers == {n \in Node : Presides(n) # 0 /\ Len(ledger'[n]) > Len(ledger[n])}
  IN IF choosers = {} THEN UNCHANGED <<decided, chosen, first>>
     ELSE \E n \in choosers : \E s \in {Len(ledger'[n])} :
            /\ decided' = [decided EXCEPT ![ballot[n]] = @ \cup {s}]
            /\ chosen' = chosen \cup {<<s, ledger'[n][s]>>}
            /\ first' = [first EXCEPT ![s] = IF @ = {} THEN {ballot[n]} ELSE @]

\* What n has when it begins to preside. If no promises explain the step, TLC stops with an error.
RecordBeginning(n, b) ==
  \E used \in {CHOOSE P \in SUBSET Of(msgs, "Promise", b) : PresideWith(n, P)} : \E plan \in {Recovery(n, used)} :
    /\ presided' = presided \cup {b}
    /\ knew' = [knew EXCEPT ![b] = Pairs(ledger[n])]
    /\ heard' = [heard EXCEPT ![b] = {m.by : m \in used}]
    /\ again' = [again EXCEPT ![b] = {<<s, plan[s].decree>> : s \in {r \in DOMAIN plan : plan[r].decree # None}}]
    /\ past' = [past EXCEPT ![b] = {p[1] : p \in chosen}]

RecordPresidency ==
  LET beginners == {n \in Node : next[n] = 0 /\ next'[n] # 0}
  IN IF beginners = {} THEN UNCHANGED <<presided, knew, heard, again, past>>
     ELSE \E n \in beginners : RecordBeginning(n, ballot[n])

Record == /\ nodes' = Nodes'
          /\ \E M \in {{m \in msgs' : m \notin msgs}} : RecordPromises(M) /\ RecordProposals(M) /\ RecordAnswers(M)
          /\ RecordChoice
          /\ RecordPresidency

Empty(S) == [x \in S |-> {}]

NoRecord == /\ nodes = Nodes /\ chosen = {} /\ first = Empty(Slot) /\ presided = {}
            /\ promises = Empty(Ballot) /\ proposed = Empty(Ballot) /\ decided = Empty(Ballot)
            /\ knew = Empty(Ballot) /\ heard = Empty(Ballot) /\ again = Empty(Ballot) /\ past = Empty(Ballot)
            /\ covered = [b \in Ballot |-> Empty(Node)] /\ told = [b \in Ballot |-> Empty(Node)]
            /\ voted = [b \in Ballot |-> Empty(Slot)] /\ answered = [b \in Ballot |-> Empty(Slot)]

\* MultiPaxos, with the record.
Watched == Init /\ NoRecord /\ [][Next /\ IF vars' = vars THEN UNCHANGED record ELSE Record]_<<vars, record>>

-----------------------------------------------------------------------------

Configurations == Configuration \cup {Initial}

Decrees == Decree \cup {Configure(Initial)}

Ahead == {<<i, s>> \in Slot \X Slot : i + Alpha <= s}

Proved == INSTANCE Agreement WITH
  Configuration <- Configurations, Decree <- Decrees, InForce <- Ahead, Quorum <- SUBSET Node,
  Owner <- [b \in Ballot |-> Owner[b]],
  promised <- nodes.promised, votes <- nodes.votes, snapshot <- nodes.snapshot, ledger <- nodes.ledger,
  preparing <- nodes.preparing, presiding <- nodes.presiding

ASSUME Proved!Constants /\ Proved!Assumptions

RefinesAgreement == Proved!Spec
=============================================================================
