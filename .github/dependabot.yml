version: 2

updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    # A release within one of the library's ranges changes only the lock file, so the lower bound stays.
    versioning-strategy: increase-if-necessary
    commit-message:
      prefix: build
    groups:
      development:
        dependency-type: development
        update-types: [minor, patch]
    # docs/contributing/required-packages.md gives the reasons for the library's dependencies.
    ignore:
      - dependency-name: "@opentelemetry/api"
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: ajv-formats
        update-types: ["version-update:semver-major"]
      - dependency-name: pg-types
        update-types: ["version-update:semver-major"]
      - dependency-name: uuid
        update-types: ["version-update:semver-major"]
      # The types describe the oldest supported Node.
      - dependency-name: "@types/node"
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    commit-message:
      prefix: ci
