apiVersion: v2
name: grapevine
description: A replicated in-memory cache with HTTP and Redis interfaces
type: application
version: 0.1.0
appVersion: "0.1.0"
kubeVersion: ">=1.30.0-0"
keywords: [cache, redis, sentinel]
