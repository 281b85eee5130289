# After a splat, an index applies to each element, not to the list.

resource "aws_subnet" "private" {
  count = 2
}

resource "aws_instance" "web" {
  count = 2

  subnet_id = aws_subnet.private[*].id[count.index]
}
