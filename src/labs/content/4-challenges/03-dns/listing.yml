icon: Network
