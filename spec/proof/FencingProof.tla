---------------------------- MODULE FencingProof ----------------------------
(***************************************************************************)
(* Why ONE_HOLDER, TOKEN_GROWS and FENCED always hold. docs/proof.md tells *)
(* the same in English; Rules says how to read a LEMMA.                    *)
(***************************************************************************)
EXTENDS Fencing, Rules

\* A hold that was granted never waits again, so it keeps its token.
GRANTED_ONCE == \A h \in Granted : h \in holders \cup gone /\ h \notin queue

\* A hold has one token, and that is the slot of a decree that was applied.
TOKEN_IS_PAST == \A h \in Hold : \A t \in token[h] : t <= position /\ token[h] = {t}

\* Only grants are older than one another.
OLDER_GRANTED == older \subseteq Granted \X Granted

\* A process writes with the token of its grant.
CARRIES_OWN == \A h \in Hold : carries[h] \subseteq token[h]

\* The resource has seen the token of each write that has landed.
SEEN_ALL == \A h \in landed : \E t \in token[h] : t <= seen

\* So writes land in the order of their tokens.
LANDED_IN_ORDER == \A <<h, k>> \in followed : \E t \in token[h], u \in token[k] : t <= u

Inv == /\ ONE_HOLDER /\ GRANTED_ONCE /\ TOKEN_IS_PAST /\ OLDER_GRANTED /\ TOKEN_GROWS
       /\ CARRIES_OWN /\ SEEN_ALL /\ LANDED_IN_ORDER

Kept(P) == Inv /\ Next => P'

LEMMA Kept(TOKEN_GROWS)     BY GRANTED_ONCE, TOKEN_IS_PAST, OLDER_GRANTED
LEMMA Kept(CARRIES_OWN)     BY GRANTED_ONCE
LEMMA Kept(SEEN_ALL)        BY GRANTED_ONCE, CARRIES_OWN
LEMMA Kept(LANDED_IN_ORDER) BY GRANTED_ONCE, CARRIES_OWN, SEEN_ALL

THEOREM Inv => ONE_HOLDER  BY ONE_HOLDER
THEOREM Inv => TOKEN_GROWS BY TOKEN_GROWS
THEOREM Inv => FENCED      BY TOKEN_GROWS, LANDED_IN_ORDER
=============================================================================
