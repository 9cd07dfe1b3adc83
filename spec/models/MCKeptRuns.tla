----------------------------- MODULE MCKeptRuns -----------------------------
(* Runs that nobody gives back, which keeps the model small. MCGivenBack has the others. *)
EXTENDS MCRuns

\* No run is given back.
Never(r, t) == FALSE
=============================================================================
