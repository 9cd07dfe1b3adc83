package dev.synod.spring.internal.job;

import dev.synod.api.Job;
import dev.synod.api.Run;
import dev.synod.client.SynodClient;
import dev.synod.client.SynodException;
import dev.synod.client.internal.Naming;
import dev.synod.spring.OncePerCluster;
import dev.synod.spring.aop.MisusedAnnotationException;
import dev.synod.spring.internal.schedule.Schedule;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Finds a job without a name whose class or method was renamed, while other instances still run it under the former
 * name. Each firing would run under both.
 *
 * @param application with which the names of its sessions begin by default
 * @param packages those of the application, with which the default names of its jobs begin
 */
public record RenamedJobs(SynodClient client, Naming naming, String application, List<String> packages) {

    private static final Logger LOG = LoggerFactory.getLogger(RenamedJobs.class);

    /** Throws {@link MisusedAnnotationException} for the first such job. */
    public void refuse(OncePerClusterGuardFactory jobs) {
        var own = jobs.names();
        var unnamed = own.stream().flatMap(name -> jobs.job(name).stream()).filter(RenamedJobs::isUnnamed).toList();
        for (var root : packages) {
            var within = unnamed.stream().filter(job -> job.name().startsWith(root + ".")).toList();
            if (!within.isEmpty()) {
                othersIn(root, own).forEach(other -> within.forEach(job -> requireNotFormer(other, job)));
            }
        }
    }

    private static boolean isUnnamed(ScheduledJob job) {
        var annotation = AnnotatedElementUtils.findMergedAnnotation(job.method(), OncePerCluster.class);
        return annotation != null && annotation.value().isEmpty();
    }

    /** The jobs that other instances of the application run, and whose methods this one lacks. */
    private List<Job> othersIn(String root, Set<String> own) {
        try {
            return client.jobs(naming.job(root + ".")).stream()
                    .filter(other -> other.instances() > 0 && !own.contains(written(other)) && !exists(written(other)))
                    .filter(other -> other.newest().filter(this::isOfApplication).isPresent())
                    .toList();
        } catch (SynodException failed) { // Synod is away, or the token may not read jobs
            LOG.debug("the names of jobs are not compared with earlier ones: {}", failed.getMessage());
            return List.of();
        }
    }

    private boolean isOfApplication(Run run) {
        return run.session().startsWith(application + "-");
    }

    /** A profile may leave a bean out. A name may end with that of its bean. */
    private static boolean exists(String name) {
        var parts = List.of(name.split("\\.", -1));
        for (int method = parts.size() - 1; method > 0; method--) {
            var wanted = parts.get(method);
            if (load(String.join(".", parts.subList(0, method)))
                    .filter(type -> BeanUtils.findMethod(type, wanted) != null)
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }

    private static Optional<Class<?>> load(String type) {
        return Optional.of(type)
                .filter(name -> ClassUtils.isPresent(name, null))
                .map(name -> ClassUtils.resolveClassName(name, null));
    }

    private void requireNotFormer(Job other, ScheduledJob job) {
        var former = written(other);
        boolean isSimilar = StringUtils.unqualify(former).equals(StringUtils.unqualify(job.name()))
                || ClassUtils.getPackageName(former).equals(ClassUtils.getPackageName(job.name()));
        if (isSimilar && job.definition().schedule().map(Schedule::text).equals(other.schedule())) {
            throw new MisusedAnnotationException(
                    job.method(),
                    "is the job " + job.name() + ", and other instances run the job " + former + " at the same times."
                            + " If it was renamed, each firing would run twice",
                    "To keep the job, write @OncePerCluster(\"" + former + "\"). If it is a new job, give it a name of"
                            + " its own.");
        }
    }

    private String written(Job job) {
        return job.job().substring(naming.prefix().length());
    }
}
