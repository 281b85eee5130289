variable "subnets" {
  type = map(string)
}

variable "has_queue" {
  type    = bool
  default = true
}

variable "services" {
  type = map(object({
    image    = string
    replicas = optional(number, 1)
  }))
}
