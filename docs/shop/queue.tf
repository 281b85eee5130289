resource "aws_sqs_queue" "orders" {
  count = var.has_queue ? 1 : 0
}

output "queue_url" {
  value = aws_sqs_queue.orders[0].url
}
