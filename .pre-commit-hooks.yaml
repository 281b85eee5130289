# Recommended: a change in one file, such as `count` to `for_each`, can break a splat in another.
- id: splat-ls-check-modules
  name: splat-ls check
  description: Report mistakes and outdated syntax in every module that has a changed file, and mistakes in its callers.
  entry: splat-ls check --force-exclude --modules
  language: python
  files: \.(tf|tofu|tfvars)(\.json)?$|\.(tftest|tofutest|terraform\.lock)\.hcl$
  require_serial: true

- id: splat-ls-check
  name: splat-ls check
  description: Report mistakes and outdated syntax in the changed files only.
  entry: splat-ls check --force-exclude
  language: python
  files: \.(tf|tofu|tftest\.hcl|tofutest\.hcl)$
  require_serial: true

- id: splat-ls-fix
  name: splat-ls fix
  description: Replace outdated splat syntax.
  entry: splat-ls fix --force-exclude
  language: python
  files: \.(tf|tofu|tftest\.hcl|tofutest\.hcl)$
  require_serial: true
