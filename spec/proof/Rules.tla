-------------------------------- MODULE Rules --------------------------------
(***************************************************************************)
(* How the proofs are read. A proof defines Inv, a conjunction of named    *)
(* parts, and shows that Inv holds at first and that each step keeps it.   *)
(* So Inv always holds, and with it each P of a LEMMA or THEOREM Inv => P. *)
(*                                                                         *)
(*   LEMMA Inv => P BY F, G   Z3 derives P from F and G alone.             *)
(*   LEMMA Kept(P) BY F, G    For each action, Z3 derives that P holds     *)
(*                            after it, if P, F and G held before it. A    *)
(*                            part of Inv without such a line must be kept *)
(*                            with no help.                                *)
(*                                                                         *)
(* HIDE DEF keeps a definition from Z3, but where a lemma names it by DEF. *)
(* After BY may stand a part of Inv or of Assumptions, an earlier lemma,   *)
(* or an instance of Induction. Of numbers, Z3 is told only that they are  *)
(* totally ordered.                                                        *)
(***************************************************************************)
EXTENDS Naturals

\* True of each set S of natural numbers, and each T. It is the one rule that Z3 is given without proof.
Induction(S, T) == (\A x \in S : (\A y \in S : y < x => y \in T) => x \in T) => S \subseteq T
=============================================================================
