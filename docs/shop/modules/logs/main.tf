variable "create_bucket" {
  type    = bool
  default = true
}

resource "aws_s3_bucket" "logs" {
  count = var.create_bucket ? 1 : 0
}

output "bucket" {
  value = aws_s3_bucket.logs[0].id
}
