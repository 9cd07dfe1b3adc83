--------------------------- MODULE MCRepeatedRuns ---------------------------
(* RepeatedRuns, with so many claims and requests in all. *)
EXTENDS RepeatedRuns

CONSTANTS MostClaims, MostRequests

\* The search ends beyond these.
Few == Len(claims) <= MostClaims /\ Len(requests) <= MostRequests
=============================================================================
