icon: RefreshCw
sequel-of: 01-swarm
split-after: 5
