resource "aws_s3_bucket" "logs" {
  for_each = toset(["app", "audit"])
  bucket   = "shop-${each.key}-logs"
}

output "bucket_arns" {
  value = aws_s3_bucket.logs[*].arn
}
