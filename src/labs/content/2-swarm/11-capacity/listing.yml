icon: Gauge
no-outline:
  add-replicas: would give its answer away
