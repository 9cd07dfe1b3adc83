# The image of a coordinator, voter or observer. `./synod image` builds it; by hand it is mvn package, then
#   docker build --tag synod/coordinator:0.3.0 .
# Its layers follow from the jar alone, but for the caches of classes: they remember a run, and so come last.
ARG JAVA=eclipse-temurin:25-jre

FROM $JAVA AS unpacked
WORKDIR /unpacked
# The licence is always there: without a jar the sentence below is read, and not the builder's own.
COPY LICENSE coordinator-service/server/target/synod-server-*.jar ./
RUN ls synod-server-*.jar >/dev/null 2>&1 || { echo "build the jar of the server first: mvn package" >&2; exit 1; }; \
    java -Djarmode=tools -jar synod-server-*.jar extract --layers --destination layers \
    && mv layers/application/synod-server-*.jar layers/application/synod-server.jar \
    && find layers -exec touch --date=@0 {} +

FROM $JAVA AS coordinator-without-cache
COPY --from=unpacked /unpacked/layers/dependencies/ /opt/synod/
COPY --from=unpacked /unpacked/layers/application/ /opt/synod/
COPY LICENSE docker/synod /opt/synod/
COPY coordinator-service/server/launch/ /opt/synod/launch/
RUN ln -s /opt/synod/synod /usr/local/bin/synod && install -d -o 10001 -g 10001 /var/lib/synod
ENV SYNOD_NODE_DATADIR=/var/lib/synod
USER 10001:10001
WORKDIR /var/lib/synod

FROM coordinator-without-cache AS trained
RUN sh /opt/synod/launch/train java /opt/synod/synod-server.jar /tmp/caches image || { cat /tmp/caches/*.log; exit 1; }

FROM coordinator-without-cache AS coordinator
COPY --from=trained /tmp/caches/*.aot /opt/synod/
# A plain server in each pod would make each replica of an application the leader.
ENV SYNOD_CLUSTER_ALONE=false
VOLUME /var/lib/synod
EXPOSE 7171 7172 7173
HEALTHCHECK --interval=15s --timeout=20s --start-period=300s CMD ["synod", "health"]
ENTRYPOINT ["synod"]
CMD ["server"]
