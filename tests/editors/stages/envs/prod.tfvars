env     = "prod"
servers = 2
