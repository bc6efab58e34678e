# The values with which synod.yaml is rendered from the chart. The names and selectors must stay as they are, because
# Kubernetes does not let them change in a running cluster.
separateRoles: true
shortNames: true
antiAffinity: required
# Operators' scripts delete the acceptors' pods themselves, and must not meet a rolling update.
updateStrategy: OnDelete
