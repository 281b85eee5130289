resource "aws_vpc" "shop" {
  cidr_block = "10.0.0.0/16"
}

resource "aws_subnet" "private" {
  for_each   = var.subnets
  vpc_id     = aws_vpc.shop.id
  cidr_block = each.value
}

resource "aws_db_subnet_group" "shop" {
  subnet_ids = aws_subnet.private[*].id
}
