variable "hosts_NN" {
  type = list(object({ name = string, disks = list(string) }))
}

variable "zones_NN" {
  type = map(object({ id = string }))
}

resource "aws_instance" "web_NN" {
  count = length(var.hosts_NN)

  ami       = var.ami
  subnet_id = aws_subnet.net_NN.id
  user_data = join(",", var.hosts_NN.*.name)
}

resource "aws_subnet" "net_NN" {
  for_each = var.zones_NN

  vpc_id     = aws_vpc.main_NN[0].id
  cidr_block = each.value.id
}

resource "aws_vpc" "main_NN" {
  cidr_block = "10.0.0.0/16"
}

resource "aws_eip" "web_NN" {
  count    = length(var.hosts_NN)
  instance = aws_instance.web_NN.*.id[count.index]
}

output "ids_NN" {
  value = element(concat(aws_instance.web_NN.*.id, [""]), 0)
}

output "addresses_NN" {
  value = {
    first = aws_instance.web_NN.0.private_ip
    all   = ["${aws_instance.web_NN.*.private_ip}"]
    zones = aws_subnet.net_NN[*].id
  }
}
