chapter: Run services
icon: Server
errors:
  - this node is not a swarm manager
  - this node is already part of a swarm
