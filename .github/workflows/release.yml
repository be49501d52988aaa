# A tag such as v0.1.0 makes a draft release with the packages and the image. A maintainer publishes it.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
          # The test of a build from git clones this checkout.
          fetch-depth: 0
      - name: Compare the tag with the version
        run: |
          grep -F "<VersionPrefix>${GITHUB_REF_NAME#v}</VersionPrefix>" Directory.Build.props ||
            { echo "::error::The tag $GITHUB_REF_NAME is not the version of Directory.Build.props."; exit 1; }
      - uses: actions/setup-dotnet@v5
        with:
          global-json-file: global.json
      - run: deploy/packaging/build "$RUNNER_TEMP/release"
      - run: tests/packages/run "$RUNNER_TEMP/release"
      - name: Build the image
        shell: bash
        run: |
          version=${GITHUB_REF_NAME#v}
          docker build -f deploy/Dockerfile -t "broadsheet:$version" \
            --build-arg VERSION="$version" --build-arg COMMIT="$GITHUB_SHA" .
          docker run --rm "broadsheet:$version" Broadsheet.AllInOne.dll --version
          cd "$RUNNER_TEMP/release"
          docker save "broadsheet:$version" | gzip -n >"broadsheet-$version-image-amd64.tar.gz"
          sha256sum "broadsheet-$version-image-amd64.tar.gz" >>SHA256SUMS
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: ${{ runner.temp }}/release
          if-no-files-found: error

  # Operators on arm64 build the image themselves, so a release shows that it starts there.
  arm64:
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: docker build -f deploy/Dockerfile -t broadsheet .
      - run: docker run --rm broadsheet Broadsheet.AllInOne.dll --version

  # The only job that may write. It runs none of the repository's code.
  draft:
    needs: [test, build, arm64]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" ./* --draft --verify-tag --notes "See CHANGELOG.md."
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
