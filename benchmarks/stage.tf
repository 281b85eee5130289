variable "subnets_NN" {
  description = "The subnets of stage NN, by name."
  type = map(object({
    cidr   = string
    public = optional(bool, false)
  }))
  default = {}
}

variable "disks_NN" {
  type    = list(object({ device = string, size = number }))
  default = []
}

locals {
  name_NN    = "${var.prefix}-NN"
  public_NN  = { for name, subnet in var.subnets_NN : name => subnet if subnet.public }
  devices_NN = var.disks_NN[*].device
  tags_NN = merge(var.tags, {
    Name  = local.name_NN
    Owner = "platform" # The team, not a person.
  })
}

# As many instances as there's room for.
resource "aws_instance" "web_NN" {
  count = var.size > 2 ? 3 : 1

  ami                    = data.aws_ami.base_NN.id
  instance_type          = "t3.micro"
  subnet_id              = aws_subnet.net_NN["a"].id
  vpc_security_group_ids = [aws_security_group.web_NN.id]

  dynamic "ebs_block_device" {
    for_each = var.disks_NN
    content {
      device_name = ebs_block_device.value.device
      volume_size = ebs_block_device.value.size
    }
  }

  user_data = <<-EOT
    #!/bin/sh
    echo "stage NN, instance ${count.index}" > /etc/motd
    %{for name, subnet in local.public_NN~}
    route add ${subnet.cidr}
    %{endfor~}
  EOT

  tags = local.tags_NN

  lifecycle {
    create_before_destroy = true
    ignore_changes        = [ami, user_data]
  }
}

resource "aws_subnet" "net_NN" {
  for_each = var.subnets_NN

  vpc_id     = var.vpc_id
  cidr_block = each.value.cidr
  tags       = merge(local.tags_NN, { Name = "${local.name_NN}-${each.key}" })
}

resource "aws_security_group" "web_NN" {
  name   = local.name_NN
  vpc_id = var.vpc_id

  ingress {
    description = "HTTPS from anywhere"
    from_port   = 443
    to_port     = 443
    protocol    = "tcp"
    cidr_blocks = ["0.0.0.0/0"]
  }
}

data "aws_ami" "base_NN" {
  most_recent = true
  owners      = ["amazon"]

  filter {
    name   = "name"
    values = ["al2023-ami-*-x86_64"]
  }
}

output "subnet_ids_NN" {
  description = "The ids of the subnets of stage NN."
  value       = values(aws_subnet.net_NN)[*].id
}

output "addresses_NN" {
  value = aws_instance.web_NN.*.private_ip
}
