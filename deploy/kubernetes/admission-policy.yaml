# Makes Kubernetes refuse to scale a member of Synod away, by whatever command. An administrator applies this file once, and
# it then guards the releases of all namespaces.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: synod-members
spec:
  # Requests for other StatefulSets pass through this policy too, and an error here must not hold them up.
  failurePolicy: Ignore
  paramKind: {apiVersion: v1, kind: Pod}
  matchConstraints:
    resourceRules:
      - {apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [statefulsets, statefulsets/scale]}
  matchConditions:
    # Scaling to zero stops the whole cluster on purpose.
    - name: shrinks
      expression: object.spec.?replicas.orValue(0) > 0 && object.spec.replicas < oldObject.spec.?replicas.orValue(0)
  variables:
    - name: index
      expression: params.metadata.labels['apps.kubernetes.io/pod-index']
  validations:
    # A pod that was removed from the members is not ready.
    - expression: >-
        params.metadata.name != request.name + '-' + variables.index || int(variables.index) < object.spec.replicas
        || !params.status.?conditions.orValue([]).exists(one, one.type == 'Ready' && one.status == 'True')
      messageExpression: >-
        "this would stop " + string(params.metadata.name)
        + ", which is a member. To shrink, first run 'synod members remove', and wait until the pod is not ready"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: synod-members
spec:
  policyName: synod-members
  validationActions: [Deny]
  # The policy must hold for each of these pods in the request's namespace.
  paramRef:
    selector:
      matchLabels: {app.kubernetes.io/part-of: synod}
      matchExpressions: [{key: apps.kubernetes.io/pod-index, operator: Exists}]
    parameterNotFoundAction: Allow
