# What acceptors alone have: copy it to acceptor.yml beside cluster.yml, over which it wins; to proposer.yml, learner.yml or replica.yml
# for these. A file such as acceptor-0.yml is for one service. What datagrams are sealed with: synod keygen --file cluster.keys
paxos.security.key-file: /etc/synod/cluster.keys
