chapter: Look inside a container
icon: Cpu
