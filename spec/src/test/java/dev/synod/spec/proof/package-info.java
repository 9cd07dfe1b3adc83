/**
 * Checks the proofs in {@code spec/proof}: SANY parses them, they are translated to first-order logic, and Z3 decides
 * each obligation.
 *
 * <p>Door: {@link ProofsTest}. Imports: SANY and Z3.
 *
 * <p>Read first: {@code docs/proof.md}, then {@link Proof}.
 */
@NullMarked
package dev.synod.spec.proof;

import org.jspecify.annotations.NullMarked;
