------------------------- MODULE SharedLogRefinement -------------------------
(***************************************************************************)
(* SharedLog is OneLog: each of its steps is a step of the proved model,   *)
(* or changes nothing that this model sees. TLC checks that on the model   *)
(* MCProvedLog.                                                            *)
(*                                                                         *)
(* Two variables record what SharedLog forgets. No step of SharedLog       *)
(* depends on them, or is prevented by them.                               *)
(***************************************************************************)
EXTENDS MCSharedLog

VARIABLES effects, \* effects[mark]: what the row with this mark did when it committed
          due      \* the expiries that were ever sent, each named by the last row that its writer had applied

Marks(rows) == {rows[n].mark : n \in 1 .. Len(rows)}

\* What a commit does that takes the state from `was' to `is'.
Effect(was, is) ==
  [before   |-> Marks(log),
   position |-> {is.position} \ {was.position},
   renewed  |-> IF is.renewed # was.renewed THEN {now} ELSE {},
   expired  |-> IF was.holder # Nobody /\ is.holder # was.holder THEN {now} ELSE {}]

NoEffect == [before |-> {}, position |-> {}, renewed |-> {}, expired |-> {}]

Record ==
  /\ IF marks' = marks THEN effects' = effects
     ELSE \E was \in {State(log)}, rows \in {log'} : \E is \in {State(rows)} :
            effects' = [effects EXCEPT ![marks'] = Effect(was, is)]
  /\ due' = due \cup {row.seenMark : row \in {each \in sent' : each.kind = "expire"}}

\* SharedLog, with the record.
Watched == /\ Init /\ effects = [mark \in 1 .. MaxRows |-> NoEffect] /\ due = {}
           /\ [][Next /\ Record]_<<vars, effects, due>>

Proved == INSTANCE OneLog WITH
  Row       <- 1 .. MaxRows,
  Position  <- 0 .. (MaxTime + 1) * (MaxRows + 1),
  Time      <- 0 .. MaxTime,
  Lapsed    <- {<<t, u>> \in (0 .. MaxTime) \X (0 .. MaxTime) : t + TTL <= u},
  log       <- Marks(log),
  applied   <- [r \in Replica |-> Marks(applied[r])],
  clock     <- DatabaseTime,
  committed <- 1 .. marks,
  before    <- [k \in 1 .. MaxRows |-> effects[k].before],
  position  <- [k \in 1 .. MaxRows |-> effects[k].position],
  renewed   <- [k \in 1 .. MaxRows |-> effects[k].renewed],
  expired   <- [k \in 1 .. MaxRows |-> effects[k].expired]

ASSUME Proved!Constants /\ Proved!Assumptions

RefinesOneLog == Proved!Spec
=============================================================================
