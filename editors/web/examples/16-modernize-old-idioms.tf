# Old code builds a whole list just to read one instance.

variable "create_vpc" {
  type    = bool
  default = true
}

resource "aws_vpc" "main" {
  count = var.create_vpc ? 1 : 0

  cidr_block = "10.0.0.0/16"
}

output "vpc_id" {
  value = join("", aws_vpc.main[*].id)
}

output "vpc_arn" {
  value = element(concat(aws_vpc.main[*].arn, [""]), 0)
}
