icon: RefreshCw
