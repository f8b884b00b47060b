chapter: Beyond Docker
icon: Cpu
