module "logs" {
  source        = "./modules/logs"
  create_bucket = false
}
