package dev.synod.test.manual;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.stereotype.Component;

/** Stands for the work of the examples: it remembers what was done. */
@Component
class WorkLog {

    private final List<String> entries = new CopyOnWriteArrayList<>();

    void note(String entry) {
        entries.add(entry);
    }

    long count(String entry) {
        return entries.stream().filter(entry::equals).count();
    }
}
