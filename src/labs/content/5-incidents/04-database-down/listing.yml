real-limit:
  # The host has only one version of PostgreSQL.
  step: recover-the-database
  why: this incident needs software that the nodes do not have
  variations: [1, 3]
