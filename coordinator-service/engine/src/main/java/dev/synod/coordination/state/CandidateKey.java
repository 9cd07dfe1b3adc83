package dev.synod.coordination.state;

import dev.synod.coordination.codec.Parts;
import dev.synod.coordination.codec.Reader;
import dev.synod.coordination.codec.Writer;
import dev.synod.coordination.name.CandidateName;
import dev.synod.coordination.name.ElectionName;

/** Identifies a candidate in the whole state. */
record CandidateKey(ElectionName election, CandidateName candidate) implements Comparable<CandidateKey> {

    void write(Writer out) {
        out.text(election.text()).text(candidate.text());
    }

    static CandidateKey read(Reader in) {
        return new CandidateKey(Parts.election(in), Parts.candidate(in));
    }

    @Override
    public int compareTo(CandidateKey other) {
        int byElection = election.compareTo(other.election);
        return byElection != 0 ? byElection : candidate.compareTo(other.candidate);
    }

    @Override
    public String toString() {
        return "candidate " + candidate + " of election " + election;
    }
}
