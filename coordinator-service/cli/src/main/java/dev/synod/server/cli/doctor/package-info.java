/**
 * The command {@code doctor}: looks for what is wrong, or soon will be, and says what to do.
 *
 * <p>Door: {@link DoctorCommand}. Imports: {@code cli.http}, {@code cli.output}, picocli.
 *
 * <p>Read first: {@link InstanceCheck}.
 */
@NullMarked
package dev.synod.server.cli.doctor;

import org.jspecify.annotations.NullMarked;
