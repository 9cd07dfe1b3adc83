--------------------------- MODULE LocksRefinement ---------------------------
(* Locks is Fencing: each of its steps is a step of the proved model, or changes *)
(* nothing that this model sees. TLC checks that on the model MCProvedFencing.   *)
EXTENDS MCFencing

\* A token as a set: 0 is none.
Some(t) == {t} \ {0}

\* Each member of a sequence, paired with each later one.
InOrder(q) == UNION {{<<q[i], q[j]>> : i \in 1 .. j - 1} : j \in 1 .. Len(q)}

Proved == INSTANCE Fencing WITH
  Slot     <- 0 .. 2 * Cardinality(Hold) + Cardinality(Session),
  Shared   <- Shared \cap Hold,
  queue    <- Range(queue),
  token    <- [h \in Hold |-> Some(token[h])],
  carries  <- [h \in Hold |-> Some(carries[h])],
  older    <- UNION {p[1].holds \X p[2].holds : p \in InOrder(granted)},
  landed   <- Range(landed),
  followed <- InOrder(landed)

ASSUME Proved!Constants /\ Proved!Assumptions

RefinesFencing == Proved!Spec
=============================================================================
