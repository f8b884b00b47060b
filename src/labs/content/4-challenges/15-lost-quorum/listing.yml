icon: Vote
