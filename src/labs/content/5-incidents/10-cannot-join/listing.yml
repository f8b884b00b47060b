chapter: The whole cluster
real-limit:
  # All nodes share the host's clock.
  step: add-the-new-server
  why: this incident needs software that the nodes do not have
  variations: [2, 5]
