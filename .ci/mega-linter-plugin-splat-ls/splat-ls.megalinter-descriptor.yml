# Lets MegaLinter run splat-ls. Replace both addresses with that of your own copy. Not tested in MegaLinter.
descriptor_id: SPLAT_LS
descriptor_type: tooling_format
file_extensions: [".tf", ".tofu"]
linters:
  - linter_name: splat-ls
    name: SPLAT_LS
    linter_url: https://git.example.com/YOUR-ORG/splat-ls
    linter_text: Finds mistakes in Terraform and OpenTofu splat expressions.
    cli_lint_mode: list_of_files
    cli_lint_extra_args: ["check", "--force-exclude"]
    examples: ["splat-ls check main.tf"]
    install:
      dockerfile: ["RUN pip install --no-cache-dir git+https://git.example.com/YOUR-ORG/splat-ls"]
