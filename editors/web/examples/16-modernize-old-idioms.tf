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

resource "aws_subnet" "private" {
  count = 2
}

# This idiom stays, because it spreads three hosts over two subnets.
resource "aws_instance" "web" {
  count = 3

  subnet_id = element(aws_subnet.private[*].id, count.index)
}
