package dev.synod.spring.boot;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of scheduled work.
 *
 * @param concurrency How many runs of jobs this instance works on at once, not counting hung ones. Further runs wait,
 *     or another instance takes them. Pollers of a leader and partitioned methods do not count, and never wait.
 */
@ConfigurationProperties("synod.client.scheduling")
public record SynodSchedulingProperties(@DefaultValue("8") int concurrency) {

    public SynodSchedulingProperties {
        if (concurrency < 1) {
            throw new InvalidSettingException(
                    "synod.client.scheduling.concurrency is " + concurrency, "Set it to 1 or more.");
        }
    }
}
