# Publishes Parley, with your lessons, on GitHub Pages.
# 1. Copy this file to .github/workflows/pages.yml in the repository of your course.
# 2. Replace ADDRESS with the address from which you clone Parley. Append @ and a tag or a commit to keep one version.
# 3. In the repository's settings, under Pages, choose "GitHub Actions" as the source.
name: Publish Parley

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages

jobs:
  build:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-python@v6
        with:
          python-version: "3.15"
      - run: pip install "git+ADDRESS"
      # Add your files to this command, for example: lessons/*.md my_protocol.py
      - run: parley publish _site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: _site

  deploy:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v5
