# Publishes docs/classroom.html as a static page. In the repository's settings, set the source of Pages to "GitHub Actions".
name: classroom

on:
  push:
    branches: [main]
    paths: [docs/classroom.html, .github/workflows/classroom.yml]
  workflow_dispatch:

permissions:
  contents: read
  pages: write
  id-token: write

concurrency: pages

jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: tests/system/browser/course --check
      - run: install -D -m 644 docs/classroom.html _site/index.html
      - uses: actions/upload-pages-artifact@v5
      - id: deploy
        uses: actions/deploy-pages@v5
