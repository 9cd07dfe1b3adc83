----------------------------- MODULE MCGuardRows -----------------------------
(* Four calls of two or three holders. *)
EXTENDS GuardRows

\* The second holder has two calls.
Tokens == <<1, 2, 2, 3>>

\* Two holders with two calls each.
Pairs == <<1, 1, 2, 2>>
=============================================================================
