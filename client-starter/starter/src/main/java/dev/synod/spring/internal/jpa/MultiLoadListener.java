package dev.synod.spring.internal.jpa;

import jakarta.persistence.EntityManager;
import org.hibernate.CacheMode;
import org.hibernate.Session;
import org.hibernate.SessionEventListener;

/**
 * Keeps {@code byMultipleIds} from reading the second-level cache in a session that bypasses it. Hibernate 7.4 replaces
 * the session's cache mode for that call. A listener can neither stop a read nor see its key, so it empties the cache.
 */
final class MultiLoadListener implements SessionEventListener {

    private static final long serialVersionUID = 1;

    /** The session's property that says that it has one. */
    private static final String ADDED = MultiLoadListener.class.getName();

    private final Session session;

    private MultiLoadListener(Session session) {
        this.session = session;
    }

    static void addTo(EntityManager entities) {
        if (entities instanceof Session session && !session.getProperties().containsKey(ADDED)) {
            session.setProperty(ADDED, true);
            session.addEventListeners(new MultiLoadListener(session));
        }
    }

    @Override
    public void cacheGetStart() {
        if (session.getCacheMode().isGetEnabled() && isInMultiLoad()) {
            session.setCacheMode(CacheMode.REFRESH); // for the other ids
            session.getSessionFactory().getCache().evictEntityData();
        }
    }

    private static boolean isInMultiLoad() {
        return StackWalker.getInstance().walk(frames -> frames.anyMatch(
                frame -> frame.getClassName().equals("org.hibernate.internal.MultiIdentifierLoadAccessImpl")));
    }
}
