icon: Zap
