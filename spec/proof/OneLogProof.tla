----------------------------- MODULE OneLogProof -----------------------------
(***************************************************************************)
(* Why PREFIX, TOKEN_GROWS and LIVES_ITS_TTL always hold. docs/proof.md    *)
(* tells the same in English; Rules says how to read a LEMMA.              *)
(***************************************************************************)
EXTENDS OneLog, Rules

\* The log is a chain: it changes only at its end.
LOG_IS_CHAIN == IsChain(log)

\* A row was appended to rows that had committed.
BEFORE_COMMITTED == \A k \in committed : before[k] \subseteq committed

\* The database's clock is beyond the position of each lost row.
LOST_IS_PAST == \A j \in committed \ log : \A p \in position[j] : p < clock

\* No renewal lies in the future.
RENEWED_IS_PAST == \A j \in committed : \A t \in renewed[j] : t <= now

\* A replica counts from no earlier than any renewal that it has applied.
COUNTS_LATE == \A r \in Replica : \A j \in applied[r] : \A t \in renewed[j] : t <= since[r]

\* So each renewal that the writer of an expiry had applied has lapsed.
DUE_LAPSED == \A k \in due : /\ k \in committed
                             /\ \A j \in before[k] \cup {k} : \A t \in renewed[j] : <<t, now>> \in Lapsed

Inv == /\ LOG_IS_CHAIN /\ PREFIX /\ LOST_IS_PAST /\ TOKEN_GROWS
       /\ BEFORE_COMMITTED /\ RENEWED_IS_PAST /\ COUNTS_LATE /\ DUE_LAPSED /\ LIVES_ITS_TTL

Kept(P) == Inv /\ Next => P'

LEMMA Kept(PREFIX)           BY LOG_IS_CHAIN
LEMMA Kept(TOKEN_GROWS)      BY LOST_IS_PAST
LEMMA Kept(BEFORE_COMMITTED) BY LOG_IS_CHAIN
LEMMA Kept(COUNTS_LATE)      BY LOG_IS_CHAIN, PREFIX, RENEWED_IS_PAST
LEMMA Kept(DUE_LAPSED)       BY PREFIX, BEFORE_COMMITTED, COUNTS_LATE, LONGER
LEMMA Kept(LIVES_ITS_TTL)    BY LOG_IS_CHAIN, BEFORE_COMMITTED, DUE_LAPSED

THEOREM Inv => PREFIX        BY PREFIX
THEOREM Inv => TOKEN_GROWS   BY TOKEN_GROWS
THEOREM Inv => LIVES_ITS_TTL BY LIVES_ITS_TTL
=============================================================================
