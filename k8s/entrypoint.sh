#!/bin/sh
# Starts the image's JVM with a heap and buffers that fit the container's memory limit (docs/OPERATIONS.md, "Sizing").
set -fu
home=${0%/*}
# The user's options are only an argument here, so that no agent or debugger starts twice.
given="${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}"
options=$(unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS &&
    java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xlog:disable -cp "$home/grapevine.jar" \
        io.grapevine.app.ContainerOptions "$home" "${1:-}" "$given") || exit
# Each line is one option.
IFS='
'
# shellcheck disable=SC2086
exec java $options -jar "$home/grapevine.jar" "$@"
