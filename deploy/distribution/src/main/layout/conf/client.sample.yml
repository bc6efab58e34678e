# What client-services alone have: copy it to client.yml beside cluster.yml, over which it wins. By a client's keys nobody can vote or
# lead: synod keygen --client cluster.keys --file client.keys
paxos.security.key-file: /etc/synod/client.keys
