----------------------------- MODULE MCGuardRows -----------------------------
(* Four calls of three holders. *)
EXTENDS GuardRows

\* The second holder has two calls.
Tokens == <<1, 2, 2, 3>>
=============================================================================
