#!/bin/sh
# Starts the image's JVM with a heap and buffers that fit the container's memory limit (docs/OPERATIONS.md, "Sizing").
set -fu
home=${0%/*}
sizes=
if [ "${1:-}" = run ]; then
    # The user's options are only arguments here, so that no agent or debugger starts twice.
    given=$(printf '%s ' "${JAVA_TOOL_OPTIONS:-}" "${JDK_JAVA_OPTIONS:-}" | tr -d "\"'")
    # shellcheck disable=SC2086
    sizes=$(unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS &&
        java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xlog:disable -cp "$home/grapevine.jar" \
            io.grapevine.app.ContainerOptions $given) || exit
fi
# shellcheck disable=SC2086
exec java "@$home/java.options" $sizes "-XX:AOTCache=$home/grapevine.aot" "-Djava.library.path=$home/native" \
    -jar "$home/grapevine.jar" "$@"
