icon: Cpu
