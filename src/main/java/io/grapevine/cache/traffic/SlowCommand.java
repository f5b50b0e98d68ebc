package io.grapevine.cache.traffic;

import java.util.List;

/**
 * An entry of a node's slow log, as text.
 *
 * @param arguments the name of the command and its arguments, shortened and without secrets
 * @param address of the client, with its port
 * @param clientName empty if the client has set none
 */
public record SlowCommand(String node, long id, long unixMillis, long micros, List<String> arguments, String address, String clientName) {}
