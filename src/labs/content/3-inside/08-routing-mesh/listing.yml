icon: ArrowDownUp
