on    = true
zero  = 0
key   = "eu"
names = ["a", "b"]
host  = { name = "a" }
hosts = [
  { name = "a", tags = { env = "dev" }, nics = [{ ip = "a1" }, { ip = "a2" }] },
  { name = "b", tags = {}, nics = [{ ip = "b1" }] },
]
sites      = { eu = { name = "a", nics = [{ ip = "a1" }] }, us = { name = "b", nics = [{ ip = "b1" }] } }
groups     = { eu = ["a"] }
regions    = [{ eu = { name = "a" } }]
pair       = { a = { name = "a" }, b = { name = "b" } }
loose      = { eu = { name = "a", disk = [{ size = 1 }], grid = [[1]] } }
any_list   = [{ name = "a", tags = { a = "b" }, nics = [{ ip = "a1" }, { ip = "a2" }] }]
any_map    = { eu = { name = "a", nics = [] } }
any_object = { name = "a" }
