package io.grapevine.tools.trial;

/** How a client talks with a node. */
enum Form { REDIS, HTTP, JAVA }
