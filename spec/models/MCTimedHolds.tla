---------------------------- MODULE MCTimedHolds ----------------------------
(* Two processes. There is time for one to outlast its extension, and for the other to take over. *)
EXTENDS TimedHolds
=============================================================================
