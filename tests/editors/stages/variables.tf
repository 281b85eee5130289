variable "env" {
  type = string
}

variable "servers" {
  type    = number
  default = 0
}
