------------------------------ MODULE MCOutbox ------------------------------
(* Outbox, with senders that are alike. *)
EXTENDS Outbox, TLC

\* Senders may change places.
Alike == Permutations(Sender)

\* For a restore, it is enough that each transaction begins when the events before it are stored.
OneAtATime ==
  \A t \in Transaction : state[t] \in {"written", "committed"} => causes[t] = Committed \cap 1 .. t - 1
                                                                 /\ causes[t] \subseteq Range(topic)
=============================================================================
