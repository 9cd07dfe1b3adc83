--------------------------- MODULE FencingMutants ---------------------------
(* Rules of Fencing, broken one at a time by the lines of mutants.txt. *)
EXTENDS FencingProof

\* Anybody is let in beside anybody.
AllShare(H) == TRUE

\* Two decrees may have one slot.
ReuseToken(s, before) == before <= s

\* A late duplicate takes a hold again that was released.
LateDuplicate(h) == h \notin holders \cup queue

\* The resource takes any write.
NoFence(t) == TRUE

\* The resource does not remember the token of a write.
ForgetTheToken(t) == seen
=============================================================================
