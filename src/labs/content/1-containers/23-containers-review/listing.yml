no-outline:
  task-connect-two-containers: would give its answer away
