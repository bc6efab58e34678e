# The values with which synod.yaml is rendered from the chart. The names and selectors are those of Synod 0.3.0, because
# Kubernetes does not let them change.
separateRoles: true
shortNames: true
antiAffinity: required
# Scripts that were written for 0.3.0 delete the acceptors' pods themselves, and must not meet a rolling update.
updateStrategy: OnDelete
