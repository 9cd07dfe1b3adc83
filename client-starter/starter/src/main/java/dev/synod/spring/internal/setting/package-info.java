/**
 * Stops the start of an application if a setting of Synod would be ignored or misread.
 *
 * <p>Door: {@link SettingsCheck}. Imports: {@code api.internal.setting}, the settings of the other packages, Boot.
 *
 * <p>Read first: {@link SettingsCheck}.
 */
@NullMarked
package dev.synod.spring.internal.setting;

import org.jspecify.annotations.NullMarked;
