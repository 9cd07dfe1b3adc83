/**
 * Finds settings that Spring's binder would ignore or misread, for nodes and applications.
 *
 * <p>Door: {@link dev.synod.api.internal.setting.SettingNames}, {@link dev.synod.api.internal.setting.SettingValues}.
 * Imports: {@code java}.
 *
 * <p>Read first: {@link dev.synod.api.internal.setting.SettingNames}.
 */
@NullMarked
package dev.synod.api.internal.setting;

import org.jspecify.annotations.NullMarked;
