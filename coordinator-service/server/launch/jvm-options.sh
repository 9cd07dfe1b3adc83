# shellcheck shell=sh disable=SC2034 # the scripts that read this file use its variables
# The options of the JVM, for ./synod, the image, the training of caches and scripts/endure. docs/performance.md has the
# reasons, and how users change them.

# For short runs, in which only the start counts, and for little memory.
quick='-XX:+UseSerialGC -XX:TieredStopAtLevel=1'

# They save a node memory, and a tenth of the time to start. A cache of classes serves only the kind it was made with.
headers=-XX:+UseCompactObjectHeaders

# These keep the optimizing compiler from taking most of two processors for the first minute.
inlining='-XX:FreqInlineSize=50 -XX:MaxInlineLevel=9 -XX:InlineSmallCode=800'

# The JDK keeps the certificates of strangers in soft references, until the heap is full.
soft=-XX:SoftRefLRUPolicyMSPerMB=10

# glibc would keep what the compilers no longer need. With another C library, the JVM warns of this option.
trim=-XX:TrimNativeHeapInterval=10000

# Netty would record a stack trace for a share of its buffers, to report leaks.
unchecked=-Dio.netty.leakDetection.level=disabled

# The collector shall let the heap grow instead of marking all the time. Most objects that are alive at a collection are
# events and decrees, which survive many: so it copies them only once. A node keeps its classes anyway, and to look for
# unused ones would stop it.
voter='-XX:+UseG1GC -XX:MaxGCPauseMillis=100 -XX:G1ReservePercent=30 -XX:-G1UseAdaptiveIHOP'
voter="$voter -XX:InitiatingHeapOccupancyPercent=60 -XX:MaxTenuringThreshold=0 -XX:-ClassUnloadingWithConcurrentMark"
voter="$voter $soft $inlining $unchecked"

# For sidecars and small voters.
small="$quick -Xms16m -XX:MaxNewSize=16m $trim $soft $unchecked"

# With a cache's profiles, a JDK 25 optimizes methods that only the start needs, and postpones those that its short
# training seldom called. A method that is due while the optimizing compiler is busy would lose its turn, too. Later
# JDKs lack some of these options.
# Keep the first number low: a cold node has few and large turns, so their methods would be interpreted for seconds.
profiled='-XX:Tier0InvokeNotifyFreqLog=6 -XX:Tier2InvokeNotifyFreqLog=13 -XX:Tier2BackedgeNotifyFreqLog=20'
profiled="$profiled -XX:+UnlockDiagnosticVMOptions -XX:Tier0ProfileDelayFactor=2 -XX:Tier2ProfileDelayFactor=20"
profiled="$profiled -XX:Tier3DelayOn=1000 -XX:Tier3DelayOff=1000 -XX:Tier4CompileThreshold=3000"
profiled="$profiled -XX:Tier4InvocationThreshold=1000 -XX:Tier4MinInvocationThreshold=120"

users_options="${JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-}"

# Completes $flags, with the user's JAVA_OPTS last. Two collectors would be an error, and only G1 gains if objects are
# old at once. A process without memory is better started again than half alive.
complete_flags() {
  case $users_options in
    *+UseG1GC*) flags=$(echo "$flags" | sed 's/-XX:+UseSerialGC//') ;;
    *+UseSerialGC* | *+UseParallelGC* | *+UseZGC* | *+UseShenandoahGC*)
      flags=$(echo "$flags" | sed 's/-XX:+Use[A-Za-z0-9]*GC//; s/-XX:MaxTenuringThreshold=0//')
      ;;
  esac
  flags="-XX:+ExitOnOutOfMemoryError $flags ${JAVA_OPTS:-}"
}
