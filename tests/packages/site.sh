# shellcheck shell=bash
# Steps that the tests of all packages share. They use $site (its URL) and $key, and write into the current folder.
site='' key=''

fail() { echo "FAILED: $*" >&2; exit 1; }
get() { curl --fail --silent --show-error --location --max-time 60 "$@"; }
# eventually WHAT COMMAND…: repeats the command until it succeeds, for two minutes.
eventually() {
  local deadline=$((SECONDS + 120))
  until "${@:2}" >/dev/null 2>&1; do
    [ $SECONDS -lt $deadline ] || fail "timed out: $1"
    sleep 0.5
  done
}
has_text() { [[ $(get "$site$1") == *"$2"* ]]; }
is_avif() { get "$site$1" -o rendition && [ "$(head -c 12 rendition | tail -c 8)" = ftypavif ]; }

expect_no_articles() {
  get "$site/api/articles" -H "Authorization: Bearer $key" | jq -e '.articles == []' >/dev/null ||
    fail "a new site has articles"
}

publish_article() {
  local picture
  picture=$(get "$site/api/media" -H "Authorization: Bearer $key" -H 'Content-Type: image/png' \
    --data-binary "@$(dirname "${BASH_SOURCE[0]}")/picture.png" | jq -er .id)
  get "$site/api/articles" -H "Authorization: Bearer $key" -H 'Content-Type: application/json' -o /dev/null -d '{
    "guid": "bridge", "headline": "Bridge closed for a week", "section": "News", "language": "en",
    "body": "<p>Engineers found a crack.</p>", "pictures": [{"mediaId": "'"$picture"'", "alt": "The bridge"}]}'
}

# Goes a reader's way: from a search to the article's page, and to a rendition that libvips makes.
expect_article() {
  local page rendition
  eventually "the search finds the article" has_text '/api/search?q=engineers' 'Bridge closed'
  page=$(get "$site/api/search?q=engineers" | jq -er '.hits[0].path')
  eventually "$page shows the article" has_text "$page" 'Engineers found a crack.'
  rendition=$(get "$site$page" | grep -oE '/media/[^" ,]+\.avif' | sed -n 1p) || fail "$page has no picture"
  # The first readers get WebP, until the AVIF is made.
  eventually "$rendition is an AVIF picture" is_avif "$rendition"
  get "$site/newsroom" -o /dev/null
  expect_help
}

expect_help() {
  has_text '/newsroom/help?q=restore+a+backup' '/newsroom/help/deployment/restore' || fail "the help finds nothing"
  has_text /newsroom/help/editors/newsroom /newsroom/help/images/desk.png || fail "the help lacks a page"
  get "$site/newsroom/help/images/desk.png" -o /dev/null
}
