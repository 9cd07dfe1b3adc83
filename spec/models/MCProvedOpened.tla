--------------------------- MODULE MCProvedOpened ---------------------------
(* As MCVoid, but the Opened of the second ballot is chosen: the third president *)
(* has it in its ledger, and so leaves out the first ballot's vote behind it.    *)
EXTENDS MultiPaxosRefinement

\* The second ballot begins when the first has a vote in the last slot. The third gets a
\* president only if that knows a decree, and is followed as far as its proposals.
KnownFirst ==
  /\ FirstUnheard
  /\ ballot[n2] = 2 => votes[n1][2].ballot # 0
  /\ 3 \in presided => knew[3] # {}
  /\ \A s \in Slot : voted[3][s] = {}

\* The ledger never makes a vote void. (False on purpose: see mutants/VoidByLedgerReached.cfg.)
NOTHING_VOID_BY_LEDGER ==
  <<1, Opened(2)>> \in knew[3] /\ again[3] = {} => \A n \in heard[3] : <<2, 1>> \notin told[3][n]
=============================================================================
