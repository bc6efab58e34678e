# docs/internals/publishing.md lists the variables and secrets.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions:
  contents: read

env:
  RELEASE_TAG: ${{ github.ref_name }}
  RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}
  RELEASE_DEVELOPERS: ${{ vars.RELEASE_DEVELOPERS }}
  MAVEN_PORTAL_URL: ${{ vars.MAVEN_PORTAL_URL }}
  NPM_REGISTRY_URL: ${{ vars.NPM_REGISTRY_URL }}
  PYPI_UPLOAD_URL: ${{ vars.PYPI_UPLOAD_URL }}
  IMAGE_REGISTRY: ${{ vars.IMAGE_REGISTRY }}

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # A setting that is missed later would leave half a release. This step learns only whether each secret exists.
      - name: Check the settings
        run: |
          . .ci/release/common.sh
          require RELEASE_DEVELOPERS MAVEN_PORTAL_URL NPM_REGISTRY_URL PYPI_UPLOAD_URL IMAGE_REGISTRY \
            SIGNING_KEY MAVEN_USERNAME MAVEN_PASSWORD PYPI_TOKEN IMAGE_USERNAME IMAGE_PASSWORD
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY && 'set' }}
          MAVEN_USERNAME: ${{ secrets.MAVEN_USERNAME && 'set' }}
          MAVEN_PASSWORD: ${{ secrets.MAVEN_PASSWORD && 'set' }}
          PYPI_TOKEN: ${{ secrets.PYPI_TOKEN && 'set' }}
          IMAGE_USERNAME: ${{ secrets.IMAGE_USERNAME && 'set' }}
          IMAGE_PASSWORD: ${{ secrets.IMAGE_PASSWORD && 'set' }}
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-python@v6
        with:
          python-version: '3.11'
      # Hatchling writes Metadata-Version 2.5, which twine 6 refuses.
      - run: pip install build hatchling httpx websockets pytest 'twine>=7'
      - run: .ci/release/build target/release
      - run: .ci/release/sign target/release
        env:
          SIGNING_KEY: ${{ secrets.SIGNING_KEY }}
          SIGNING_PASSPHRASE: ${{ secrets.SIGNING_PASSPHRASE }}
      - run: .ci/release/check target/release
      - run: twine check --strict target/release/python/*
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: target/release
          if-no-files-found: error

  images-arm64:
    needs: build
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
        with:
          name: release
          path: target/release
      - run: .ci/release/build target/release images
      - uses: actions/upload-artifact@v4
        with:
          name: images-arm64
          path: target/release/images/arm64.tar
          if-no-files-found: error

  # Maven Central has the strictest checks. If it refuses the release, nothing has been published.
  maven:
    needs: [test, build, images-arm64]
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
        with:
          name: release
          path: target/release
      - run: .ci/release/publish target/release maven
        env:
          MAVEN_USERNAME: ${{ secrets.MAVEN_USERNAME }}
          MAVEN_PASSWORD: ${{ secrets.MAVEN_PASSWORD }}

  # Each part has a job, so that one which has failed can be run again alone, with the same files.
  publish:
    needs: maven
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      id-token: write
    strategy:
      fail-fast: false
      matrix:
        part: [images, chart, npm, python, archives]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
        with:
          name: release
          path: target/release
      - if: matrix.part == 'images'
        uses: actions/download-artifact@v5
        with:
          name: images-arm64
          path: target/release/images
      # Trusted publishing needs npm 11.5.1, which comes with Node 24.
      - if: matrix.part == 'npm'
        uses: actions/setup-node@v5
        with:
          node-version: 24
          registry-url: ${{ vars.NPM_REGISTRY_URL }}
      - if: matrix.part == 'python'
        run: pipx install 'twine>=7'
      - run: .ci/release/publish target/release ${{ matrix.part }}
        env:
          IMAGE_USERNAME: ${{ secrets.IMAGE_USERNAME }}
          IMAGE_PASSWORD: ${{ (matrix.part == 'images' || matrix.part == 'chart') && secrets.IMAGE_PASSWORD || '' }}
          NODE_AUTH_TOKEN: ${{ matrix.part == 'npm' && secrets.NPM_TOKEN || '' }}
          PYPI_TOKEN: ${{ matrix.part == 'python' && secrets.PYPI_TOKEN || '' }}
          GH_TOKEN: ${{ matrix.part == 'archives' && github.token || '' }}
          GH_REPO: ${{ github.repository }}
