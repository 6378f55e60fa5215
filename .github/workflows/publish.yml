name: Publish

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  publish:
    needs: test
    runs-on: ubuntu-latest
    environment: npm
    timeout-minutes: 20
    permissions:
      contents: read
      id-token: write # for provenance and trusted publishing
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          package-manager-cache: false
      - name: Check that the tag is the package's version
        run: test "$GITHUB_REF_NAME" = "v$(node --print "require('./libs/outbox/package.json').version")"
      - run: npm ci
      - run: npm run pack:check
      # The first version is published by hand, before its tag is pushed.
      - name: Publish, unless npm has this version
        run: |
          if npm view "nestjs-transactional-outbox@${GITHUB_REF_NAME#v}" version 2>/dev/null; then
            echo "::notice::npm already has $GITHUB_REF_NAME. Nothing was published."
          else
            npm publish --workspace libs/outbox --provenance --access public
          fi
