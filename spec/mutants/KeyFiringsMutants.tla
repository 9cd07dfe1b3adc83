------------------------- MODULE KeyFiringsMutants -------------------------
(* Rules of KeyFirings, broken one at a time by the configurations beside this file. *)
EXTENDS MCKeyFirings

Always(t) == TRUE

Never(t) == FALSE

\* Each owner begins after the newest firing.
Afresh == Done(now)

\* A new key begins with the first firing that there ever was.
FromTheFirst == IF stored = Nothing THEN Done(0) ELSE stored
=============================================================================
