# Three nodes on one machine, for development: docker compose up --wait
# Node 1 has the ports 8001 (HTTP), 6401 (Redis), 26401 (Sentinel) and 6501 (where the sentinels send their clients).
# They are published on 127.0.0.1 only, and need no token.
# docs/INSTALL.md explains the variables.
name: grapevine

x-variables: &variables
  STRONG: ${GRAPEVINE_STRONG:-}
  ADVERTISE: ${GRAPEVINE_ADVERTISE:-}
  GOSSIP_SECRET: ${GRAPEVINE_GOSSIP_SECRET:-}

x-node: &node
  image: grapevine:0.1.0
  command: ["run", "/etc/grapevine/node.json"]
  configs:
    - source: node
      target: /etc/grapevine/node.json
  mem_limit: ${GRAPEVINE_MEMORY:-1g}
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  # A node hands over its last writes and saves a snapshot, in 20 s at most.
  stop_grace_period: 30s
  healthcheck:
    # The image has no curl, and the command line would start a JVM for each check.
    test:
      - CMD
      - bash
      - -c
      - exec 3<>/dev/tcp/127.0.0.1/800$$NODE && printf 'GET /health/ready HTTP/1.0\r\n\r\n' >&3 && head -n 1 <&3 | grep -q ' 200 '
    interval: 3s
    timeout: 3s
    start_period: 2m

services:
  node-1:
    <<: *node
    environment: { <<: *variables, NODE: "1", GRAPEVINE_URL: "http://127.0.0.1:8001" }
    ports: ["127.0.0.1:8001:8001", "127.0.0.1:6401:6401", "127.0.0.1:6501:6501", "127.0.0.1:26401:26401"]
    volumes: ["node-1:/var/lib/grapevine"]
  node-2:
    <<: *node
    environment: { <<: *variables, NODE: "2", GRAPEVINE_URL: "http://127.0.0.1:8002" }
    ports: ["127.0.0.1:8002:8002", "127.0.0.1:6402:6402", "127.0.0.1:6502:6502", "127.0.0.1:26402:26402"]
    volumes: ["node-2:/var/lib/grapevine"]
  node-3:
    <<: *node
    environment: { <<: *variables, NODE: "3", GRAPEVINE_URL: "http://127.0.0.1:8003" }
    ports: ["127.0.0.1:8003:8003", "127.0.0.1:6403:6403", "127.0.0.1:6503:6503", "127.0.0.1:26403:26403"]
    volumes: ["node-3:/var/lib/grapevine"]

volumes:
  node-1:
  node-2:
  node-3:

configs:
  node:
    # Two dollar signs leave a variable to the node, which finds it in its own environment.
    content: |
      {
        "name": "node-$${NODE}",
        "cluster": "compose",
        "http":   { "host": "0.0.0.0", "port": "800$${NODE}", "hosts": ["node-1", "node-2", "node-3"] },
        "redis":  { "host": "0.0.0.0", "port": "640$${NODE}", "rolePort": "650$${NODE}", "sentinelPort": "2640$${NODE}",
                    "advertise": "$${ADVERTISE:-}" },
        "gossip": { "host": "0.0.0.0", "port": 7946, "secret": "$${GOSSIP_SECRET:-}",
                    "seeds": ["node-1:7946", "node-2:7946", "node-3:7946"] },
        "strong": { "keys": "$${STRONG:-}", "initialNodes": 3 },
        "disk":   { "directory": "/var/lib/grapevine" }
      }
