### A block with both is left to `validate`
resource "terraform_data" "both" {
  count    = var.on ? 1 : 0
  for_each = toset(["a", "b"])
  input    = [each.value, count.index]
}
locals { a = [terraform_data.both[0].id, terraform_data.both["a"].id] }
