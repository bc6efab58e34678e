# kubectl apply -k deploy/kubernetes
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization

namespace: synod

resources:
  - namespace.yaml
  - synod.yaml

# Where your registry has the images that the Dockerfile makes.
images:
  - {name: synod-acceptor, newName: registry.example/synod-acceptor, newTag: 0.8.0}
  - {name: synod-proposer, newName: registry.example/synod-proposer, newTag: 0.8.0}
  - {name: synod-learner, newName: registry.example/synod-learner, newTag: 0.8.0}
  - {name: synod-client, newName: registry.example/synod-client, newTag: 0.8.0}
