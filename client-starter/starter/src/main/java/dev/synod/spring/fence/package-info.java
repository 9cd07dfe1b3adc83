/**
 * Fencing in the application's database: a guard row stores the largest fencing token that was ever used for a name.
 *
 * <p>A new holder stores its token in the row before it reads, in a short transaction of its own. Before it commits its
 * work, it checks the row again, with a shared lock that it keeps until the commit. If a holder pauses before this
 * check, the next holder can update the row, and the paused one cannot commit any more. If it pauses between the check
 * and the commit, it may still commit; the next holder then waits for the row's lock, and afterwards reads what was
 * written. If holders stored their tokens only at the end, the next one could read too early. {@link IdleLimit} ends
 * that wait.
 *
 * <p>Door: {@link FenceGuard}, {@link FenceFilter}, {@link GuardRowSweeper}. Imports: {@code spring}, {@code
 * spring.aop}, {@code internal.jdbc}, {@code internal.transaction}, {@code client}, Spring's JDBC, JPA and web.
 *
 * <p>Read first: {@link FenceGuard}, then {@link GuardRow}.
 */
@NullMarked
package dev.synod.spring.fence;

import org.jspecify.annotations.NullMarked;
