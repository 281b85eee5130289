resource "aws_instance" "web" {
  count = var.servers
  tags = {
    Name = format("web-%s-%02d", var.env, count.index + 1)
  }
}
