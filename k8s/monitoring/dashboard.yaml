# Made of monitoring/dashboard.json: change that, and then run mvn test -Dtest=MonitoringTest -Dgrapevine.monitoring.write=true
# The label is the one that Grafana's sidecar looks for.
apiVersion: v1
kind: ConfigMap
metadata:
  name: grapevine-dashboard
  labels:
    app.kubernetes.io/name: grapevine
    grafana_dashboard: "1"
data:
  grapevine.json: |
    {
     "uid": "grapevine",
     "title": "Grapevine",
     "tags": [
      "grapevine"
     ],
     "schemaVersion": 39,
     "version": 1,
     "editable": true,
     "refresh": "15s",
     "timezone": "browser",
     "time": {
      "from": "now-1h",
      "to": "now"
     },
     "templating": {
      "list": [
       {
        "name": "datasource",
        "type": "datasource",
        "query": "prometheus"
       },
       {
        "name": "job",
        "type": "query",
        "datasource": {
         "type": "prometheus",
         "uid": "${datasource}"
        },
        "query": "label_values(grapevine_node_info, job)",
        "refresh": 2,
        "includeAll": true,
        "multi": true,
        "current": {
         "text": "All",
         "value": "$__all"
        }
       },
       {
        "name": "instance",
        "type": "query",
        "datasource": {
         "type": "prometheus",
         "uid": "${datasource}"
        },
        "query": "label_values(grapevine_node_info{job=~\"$job\"}, instance)",
        "refresh": 2,
        "includeAll": true,
        "multi": true,
        "current": {
         "text": "All",
         "value": "$__all"
        }
       }
      ]
     },
     "annotations": {
      "list": []
     },
     "panels": [
      {
       "id": 1,
       "type": "row",
       "title": "The cluster",
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 0
       },
       "panels": []
      },
      {
       "id": 2,
       "type": "timeseries",
       "title": "Ready",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 6,
        "x": 0,
        "y": 1
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_ready{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 3,
       "type": "timeseries",
       "title": "Members by state, as each node sees them",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 6,
        "x": 6,
        "y": 1
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_members{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}} {{state}}"
        }
       ]
      },
      {
       "id": 4,
       "type": "timeseries",
       "title": "Writes that peers lack",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 6,
        "x": 12,
        "y": 1
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_peer_behind_dots{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{peer}}, says {{instance}}"
        }
       ],
       "description": "Writes that a peer does not have, as far as this node knows."
      },
      {
       "id": 5,
       "type": "timeseries",
       "title": "Age of the oldest write that a peer lacks",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 6,
        "x": 18,
        "y": 1
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_peer_behind_seconds{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{peer}}, says {{instance}}"
        }
       ],
       "description": "For how long the peer has lacked it."
      },
      {
       "id": 6,
       "type": "row",
       "title": "Entries and memory",
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 9
       },
       "panels": []
      },
      {
       "id": 7,
       "type": "timeseries",
       "title": "Entries",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 10
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_entries{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 8,
       "type": "timeseries",
       "title": "Bytes and their limit",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 10
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_entries_bytes{job=~\"$job\",instance=~\"$instance\"} / grapevine_entries_limit_bytes{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 9,
       "type": "timeseries",
       "title": "Entries removed, overwritten, expired or evicted, by cause",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 10
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (cause) (rate(grapevine_entries_ended_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "{{cause}}"
        }
       ]
      },
      {
       "id": 10,
       "type": "timeseries",
       "title": "Writes by clients",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 18
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(grapevine_puts_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])",
         "legendFormat": "{{instance}} puts"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(grapevine_removes_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])",
         "legendFormat": "{{instance}} removes"
        },
        {
         "refId": "C",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(grapevine_evictions_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])",
         "legendFormat": "{{instance}} evictions"
        }
       ]
      },
      {
       "id": 11,
       "type": "timeseries",
       "title": "Digest",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 18
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_digest{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}}"
        }
       ],
       "description": "Equal on nodes with the same entries."
      },
      {
       "id": 12,
       "type": "timeseries",
       "title": "Origins",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 18
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_origins{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 41,
       "type": "timeseries",
       "title": "Share of reads that find their key, by interface",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 26
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (interface) (rate(grapevine_hits_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])) / (sum by (interface) (rate(grapevine_hits_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])) + sum by (interface) (rate(grapevine_misses_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])))",
         "legendFormat": "{{interface}}"
        }
       ]
      },
      {
       "id": 42,
       "type": "timeseries",
       "title": "Hits and misses",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 26
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (interface) (rate(grapevine_hits_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "hits, {{interface}}"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (interface) (rate(grapevine_misses_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "misses, {{interface}}"
        }
       ]
      },
      {
       "id": 43,
       "type": "timeseries",
       "title": "Evicted entries",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 26
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (instance) (rate(grapevine_entries_ended_total{job=~\"$job\",instance=~\"$instance\",cause=~\"evicted|shed\"}[$__rate_interval]))",
         "legendFormat": "{{instance}}, all"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (instance) (rate(grapevine_evicted_recent_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "{{instance}}, read in the last minute"
        },
        {
         "refId": "C",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (instance) (rate(grapevine_evicted_returned_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "{{instance}}, written again"
        }
       ]
      },
      {
       "id": 13,
       "type": "row",
       "title": "Requests",
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 34
       },
       "panels": []
      },
      {
       "id": 14,
       "type": "timeseries",
       "title": "Requests, by API",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 35
       },
       "fieldConfig": {
        "defaults": {
         "unit": "reqps"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (surface) (rate(grapevine_http_requests_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "{{surface}}"
        }
       ]
      },
      {
       "id": 15,
       "type": "timeseries",
       "title": "Error responses",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 35
       },
       "fieldConfig": {
        "defaults": {
         "unit": "reqps"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (route, status) (rate(grapevine_http_requests_total{job=~\"$job\",instance=~\"$instance\",status=~\"[45]..\"}[$__rate_interval]))",
         "legendFormat": "{{route}} {{status}}"
        }
       ]
      },
      {
       "id": 16,
       "type": "timeseries",
       "title": "Latency",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 35
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "histogram_quantile(0.5, sum by (le) (rate(grapevine_http_request_duration_seconds_bucket{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])))",
         "legendFormat": "median"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "histogram_quantile(0.99, sum by (le) (rate(grapevine_http_request_duration_seconds_bucket{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])))",
         "legendFormat": "p99"
        },
        {
         "refId": "C",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "histogram_quantile(0.999, sum by (le) (rate(grapevine_http_request_duration_seconds_bucket{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])))",
         "legendFormat": "p99.9"
        }
       ]
      },
      {
       "id": 17,
       "type": "timeseries",
       "title": "Latency p99, by route",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 43
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "histogram_quantile(0.99, sum by (route, method, le) (rate(grapevine_http_request_duration_seconds_bucket{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])))",
         "legendFormat": "{{method}} {{route}}"
        }
       ]
      },
      {
       "id": 18,
       "type": "timeseries",
       "title": "Lag of the event loops, p99",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 43
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "histogram_quantile(0.99, sum by (instance, loop, le) (rate(grapevine_loop_lag_seconds_bucket{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])))",
         "legendFormat": "{{instance}} {{loop}}"
        }
       ]
      },
      {
       "id": 19,
       "type": "timeseries",
       "title": "Delay of writes (back-pressure)",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 43
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_write_delay_seconds{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 131,
       "type": "row",
       "title": "Redis commands, hot keys and prefixes",
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 51
       },
       "panels": []
      },
      {
       "id": 132,
       "type": "timeseries",
       "title": "Redis commands per second",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 52
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "topk(10, sum by (command) (rate(grapevine_redis_command_duration_seconds_count{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])))",
         "legendFormat": "{{command}}"
        }
       ]
      },
      {
       "id": 133,
       "type": "timeseries",
       "title": "Latency of Redis commands, p99",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 52
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "histogram_quantile(0.99, sum by (command, le) (rate(grapevine_redis_command_duration_seconds_bucket{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])))",
         "legendFormat": "{{command}}"
        }
       ]
      },
      {
       "id": 134,
       "type": "timeseries",
       "title": "Slow commands, and lines that MONITOR has dropped",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 52
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (instance) (rate(grapevine_redis_slow_commands_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "slow: {{instance}}"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (instance) (rate(grapevine_redis_monitor_dropped_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])) > 0",
         "legendFormat": "dropped: {{instance}}"
        }
       ],
       "description": "grapevine slowlog shows the commands."
      },
      {
       "id": 135,
       "type": "timeseries",
       "title": "Requests to the hottest key",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 60
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_hottest_key_rate{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{operation}}: {{instance}}"
        }
       ],
       "description": "grapevine hotkeys and the console name the key."
      },
      {
       "id": 136,
       "type": "timeseries",
       "title": "Requests of the busiest client",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 60
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_busiest_client_rate{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}}"
        }
       ],
       "description": "grapevine clients and the console name the client."
      },
      {
       "id": 137,
       "type": "timeseries",
       "title": "Largest prefix, and entries without a TTL",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 60
       },
       "fieldConfig": {
        "defaults": {
         "unit": "bytes"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "max(grapevine_entries_bytes{job=~\"$job\",instance=~\"$instance\"})",
         "legendFormat": "all entries"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "max(grapevine_largest_prefix_bytes{job=~\"$job\",instance=~\"$instance\"})",
         "legendFormat": "largest prefix"
        },
        {
         "refId": "C",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "max(grapevine_entries_without_ttl_bytes{job=~\"$job\",instance=~\"$instance\"})",
         "legendFormat": "without a TTL"
        }
       ],
       "description": "grapevine usage and the console name the prefixes."
      },
      {
       "id": 20,
       "type": "row",
       "title": "Replication and repair",
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 68
       },
       "panels": []
      },
      {
       "id": 21,
       "type": "timeseries",
       "title": "Deltas",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 69
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(grapevine_deltas_sent_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])",
         "legendFormat": "{{instance}} sent"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(grapevine_deltas_resent_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])",
         "legendFormat": "{{instance}} resent"
        }
       ]
      },
      {
       "id": 22,
       "type": "timeseries",
       "title": "Changes dropped or given up",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 69
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(grapevine_changes_dropped_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])",
         "legendFormat": "{{instance}} dropped"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(grapevine_changes_abandoned_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])",
         "legendFormat": "{{instance}} abandoned"
        }
       ]
      },
      {
       "id": 23,
       "type": "timeseries",
       "title": "Digest exchanges",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 69
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (stage) (rate(grapevine_exchanges_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "{{stage}}"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum(rate(grapevine_dots_repaired_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "dots repaired"
        }
       ]
      },
      {
       "id": 24,
       "type": "timeseries",
       "title": "Queues and their limits",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 77
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_queue_bytes{job=~\"$job\",instance=~\"$instance\"} / grapevine_queue_limit_bytes{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}} {{queue}}"
        }
       ]
      },
      {
       "id": 25,
       "type": "timeseries",
       "title": "Messages sent, by kind",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 77
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (kind) (rate(grapevine_messages_total{job=~\"$job\",instance=~\"$instance\",direction=\"sent\"}[$__rate_interval]))",
         "legendFormat": "{{kind}}"
        }
       ]
      },
      {
       "id": 26,
       "type": "timeseries",
       "title": "Gossip traffic",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 77
       },
       "fieldConfig": {
        "defaults": {
         "unit": "Bps"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(grapevine_udp_sent_bytes_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])",
         "legendFormat": "{{instance}} udp"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(grapevine_tcp_sent_bytes_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])",
         "legendFormat": "{{instance}} tcp"
        }
       ]
      },
      {
       "id": 121,
       "type": "row",
       "title": "Strong keys",
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 85
       },
       "panels": []
      },
      {
       "id": 122,
       "type": "timeseries",
       "title": "Voters that may still fail",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 86
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_strong_failure_tolerance{job=~\"$job\",instance=~\"$instance\"} and grapevine_strong_enabled == 1",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 123,
       "type": "timeseries",
       "title": "Voters in sync, as the leader sees them",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 86
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "max by (voter) (grapevine_strong_voter_healthy{job=~\"$job\"} and ignoring (voter) grapevine_strong_leader{job=~\"$job\"} == 1)",
         "legendFormat": "{{voter}}"
        }
       ]
      },
      {
       "id": 124,
       "type": "timeseries",
       "title": "Leader and its term",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 86
       },
       "fieldConfig": {
        "defaults": {
         "unit": "none"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_strong_term{job=~\"$job\",instance=~\"$instance\"} and grapevine_strong_leader{job=~\"$job\"} == 1",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 125,
       "type": "timeseries",
       "title": "Lag behind the leader",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 94
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_strong_lag_seconds{job=~\"$job\",instance=~\"$instance\"} and grapevine_strong_enabled == 1",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 126,
       "type": "timeseries",
       "title": "Records applied",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 94
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "deriv(grapevine_strong_applied_index{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]) >= 0 and grapevine_strong_enabled == 1",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 127,
       "type": "timeseries",
       "title": "Bytes of strong keys and their limit",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 94
       },
       "fieldConfig": {
        "defaults": {
         "unit": "bytes"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_strong_bytes{job=~\"$job\",instance=~\"$instance\"} and grapevine_strong_enabled == 1",
         "legendFormat": "{{instance}}"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_strong_limit_bytes{job=~\"$job\",instance=~\"$instance\"} > 0",
         "legendFormat": "{{instance}} limit"
        }
       ]
      },
      {
       "id": 27,
       "type": "row",
       "title": "Faults",
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 102
       },
       "panels": []
      },
      {
       "id": 28,
       "type": "timeseries",
       "title": "Refused",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 103
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (instance, reason) (rate(grapevine_messages_refused_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "{{instance}} {{reason}}"
        }
       ]
      },
      {
       "id": 29,
       "type": "timeseries",
       "title": "Pauses",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 103
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "rate(grapevine_paused_seconds_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])",
         "legendFormat": "{{instance}}"
        }
       ],
       "description": "Seconds of each second in which the process did not run."
      },
      {
       "id": 30,
       "type": "timeseries",
       "title": "Events",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 103
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (kind) (rate(grapevine_events_total{job=~\"$job\",instance=~\"$instance\",level!=\"info\"}[$__rate_interval]))",
         "legendFormat": "{{kind}}"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum(rate(grapevine_core_failures_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "core failures"
        }
       ]
      },
      {
       "id": 101,
       "type": "row",
       "title": "Snapshots",
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 111
       },
       "panels": []
      },
      {
       "id": 102,
       "type": "timeseries",
       "title": "Age of the newest snapshot",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 112
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_snapshot_age_seconds{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 103,
       "type": "timeseries",
       "title": "Size",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 112
       },
       "fieldConfig": {
        "defaults": {
         "unit": "bytes"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_snapshot_bytes{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 104,
       "type": "timeseries",
       "title": "Time to write, and failures",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 112
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "grapevine_snapshot_write_seconds{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}}"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "increase(grapevine_snapshots_failed_total{job=~\"$job\",instance=~\"$instance\"}[10m])",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 31,
       "type": "row",
       "title": "The JVM",
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 120
       },
       "panels": []
      },
      {
       "id": 32,
       "type": "timeseries",
       "title": "Heap",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 121
       },
       "fieldConfig": {
        "defaults": {
         "unit": "bytes"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (instance) (jvm_memory_used_bytes{job=~\"$job\",instance=~\"$instance\",area=\"heap\"})",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 33,
       "type": "timeseries",
       "title": "Garbage collections",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 121
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (instance) (rate(jvm_gc_pause_seconds_sum{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 34,
       "type": "timeseries",
       "title": "CPU",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 121
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "process_cpu_usage{job=~\"$job\",instance=~\"$instance\"}",
         "legendFormat": "{{instance}}"
        }
       ]
      },
      {
       "id": 111,
       "type": "row",
       "title": "Sources",
       "collapsed": false,
       "gridPos": {
        "h": 1,
        "w": 24,
        "x": 0,
        "y": 129
       },
       "panels": []
      },
      {
       "id": 112,
       "type": "timeseries",
       "title": "Share of reads answered from copies",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 0,
        "y": 130
       },
       "fieldConfig": {
        "defaults": {
         "unit": "percentunit"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (source) (rate(grapevine_source_hits_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])) / (sum by (source) (rate(grapevine_source_hits_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])) + sum by (source) (rate(grapevine_source_misses_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval])))",
         "legendFormat": "{{source}}"
        }
       ]
      },
      {
       "id": 113,
       "type": "timeseries",
       "title": "Requests to the servers, and errors",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 8,
        "y": 130
       },
       "fieldConfig": {
        "defaults": {
         "unit": "ops"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (source) (rate(grapevine_source_loads_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "{{source}}"
        },
        {
         "refId": "B",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "sum by (source) (rate(grapevine_source_errors_total{job=~\"$job\",instance=~\"$instance\"}[$__rate_interval]))",
         "legendFormat": "{{source}} errors"
        }
       ]
      },
      {
       "id": 114,
       "type": "timeseries",
       "title": "Age of copies, at most",
       "datasource": {
        "type": "prometheus",
        "uid": "${datasource}"
       },
       "gridPos": {
        "h": 8,
        "w": 8,
        "x": 16,
        "y": 130
       },
       "fieldConfig": {
        "defaults": {
         "unit": "s"
        },
        "overrides": []
       },
       "targets": [
        {
         "refId": "A",
         "datasource": {
          "type": "prometheus",
          "uid": "${datasource}"
         },
         "expr": "max by (source) (grapevine_source_lag_seconds{job=~\"$job\",instance=~\"$instance\"})",
         "legendFormat": "{{source}}"
        }
       ]
      }
     ]
    }
