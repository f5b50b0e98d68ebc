# The pods do not call the Kubernetes API, so this account has no roles, and its token is not mounted. Only
# overlays/accounts mounts a token.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: grapevine
  labels:
    app.kubernetes.io/name: grapevine
automountServiceAccountToken: false
