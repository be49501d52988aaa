# A tag such as v0.1.0 makes a draft release with the packages and the images. A maintainer publishes it.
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
      - name: Build the images
        shell: bash
        run: |
          version=${GITHUB_REF_NAME#v}
          options=(-f deploy/Dockerfile --build-arg VERSION="$version" --build-arg COMMIT="$GITHUB_SHA")
          docker build "${options[@]}" -t "broadsheet:$version" .
          docker build "${options[@]}" -t "broadsheet-transcoder:$version" --target transcoder .
          cd "$RUNNER_TEMP/release"
          for image in broadsheet broadsheet-transcoder; do
            docker run --rm "$image:$version" Broadsheet.AllInOne.dll --version
            docker save "$image:$version" | gzip -n >"$image-$version-image-amd64.tar.gz"
            sha256sum "$image-$version-image-amd64.tar.gz" >>SHA256SUMS
          done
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
