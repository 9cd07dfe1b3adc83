------------------------- MODULE RepeatedRunsMutants -------------------------
(* Rules of RepeatedRuns, broken one at a time by the configurations beside this file. *)
EXTENDS MCRepeatedRuns

\* A claim gets whatever request waits for its firing.
WhateverWaits(f, i) == waiting[f] # 0

\* A scheduler's claim takes a failed firing, as it does an abandoned one.
FailedToo(r) == r.state \in {"abandoned", "failed"}

\* A success is repeated without force; or a firing that has a runner is requested.
ForcedOrNot(r, force) == r.state # "claimed"
RunningOrNot(r, force) == r.state = "succeeded" => force

\* What is not remembered may be requested.
AnythingForgotten(f) == TRUE

\* A claim that names no request leaves the request of its firing waiting.
StillWaiting(f) == waiting[f]

\* A take-over counts the retries from the start.
FromTheStart(f) == 0
=============================================================================
