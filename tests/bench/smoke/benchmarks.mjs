// Every benchmark with its tiny arguments. A benchmark with modes that exclude each other has several commands.
//
// The commands run in bash, in the root of the repository. $WORK is an empty folder, $BUILD has this build's programs,
// and $SITE is its all-in-one program. An optional baseline is this build again, because an earlier one may lack a
// feature. `needs` names entries of needs.mjs, and `minutes` replaces the default time limit.
const run = line => `tests/bench/run ${line} --no-build`;
const ingestion = line => `tests/bench/ingestion/run ${line} --no-build`;

export const benchmarks = {
  edge: { commands: [run('edge --rounds 1 --seconds 1'), run('edge --rounds 1 --seconds 1 --zipf --pages 10')] },
  caddy: { commands: [run('caddy --rounds 1 --seconds 1')] },
  view: {
    commands: [
      run('view --rounds 1 --views 32 --warm 32'),
      run('view --rounds 1 --views 32 --warm 32 --gateway --only cpu'),
    ],
    minutes: 20,
  },
  flood: { commands: [run('flood --readers 10 --addresses 100 --seconds 1')] },
  slow: { commands: [run('slow --clients 10 --seconds 1')] },
  held: { commands: [run('held --connections 2 --megabytes 1 --hold 0.2')] },
  pages: { commands: [run('pages --articles 30 --rounds 1 --pages 5')], needs: ['backing'] },
  visit: {
    commands: [run('visit --release "$BROADSHEET_TEST_RELEASE" --rounds 1 --chromium "$BROADSHEET_TEST_CHROMIUM"')],
    needs: ['release', 'chromium'],
  },
  // Fewer articles do not fill the blocks.
  blocks: { commands: [run('blocks --articles 300 --rounds 1 --pages 2')], needs: ['backing'] },
  themes: {
    commands: [run('themes --release "$BROADSHEET_TEST_RELEASE" --programs "$BUILD" --articles 5 --rounds 1')],
    needs: ['backing', 'release'],
  },
  redirects: { commands: [run('redirects --rules 10 --patterns 4 --rounds 2')] },
  members: { commands: [run('members --small 10 --large 20 --rounds 1 --seconds 1 --baseline "$SITE"')] },
  visible: {
    commands: [run('visible --versions 2 --busy 2 --warm 1 --articles 2 --requests 100 --checks 100')],
    needs: ['backing'],
  },
  start: {
    commands: [run('start --articles 5 --rounds 1 --programs "$BUILD" --release "$BROADSHEET_TEST_RELEASE"')],
    needs: ['release'],
  },
  change: { commands: [run('change --rounds 1 --only start')], needs: ['history'], minutes: 30 },
  memory: { commands: [run('memory --articles 5')] },
  subscribers: { commands: [run('subscribers --subscribers 2 --articles 1 --rate 10 --slow 1')] },
  ingest: {
    commands: [run('ingest --articles 20 --warm 5 --batch 5 --ahead 10 --release "$BROADSHEET_TEST_RELEASE"')],
    needs: ['backing', 'corpora', 'release'],
  },
  embargo: { commands: [run('embargo --stories 2 --singles 2 --rounds 1 --baseline "$BUILD"')], needs: ['backing'] },
  archive: { commands: [run('archive --posts 20 --kill')] },
  export: { commands: [run('export --posts 20')] },
  // The goal for time applies only to 10,000 words.
  editor: {
    commands: [run('editor --words 100 --keys 5 --rounds 1 --chromium "$BROADSHEET_TEST_CHROMIUM"')],
    needs: ['chromium'],
  },
  desk: { commands: [run('desk --small 50 --large 50 --rounds 1')] },
  publish: { commands: [run('publish --drafts 2 --rounds 1 --articles 20 --crawlers 2 --baseline "$BUILD"')] },
  // The operations need an archive of a hundred days.
  growth: { commands: [run('growth --small 100000 --large 101000 --rounds 1')], needs: ['backing'], minutes: 40 },
  calendar: { commands: [run('calendar --small 2000 --large 2000 --stories 8 --rounds 1')], needs: ['backing'] },
  comments: { commands: [run('comments --small 1000 --large 2000 --rounds 1')], needs: ['backing'] },
  // The search looks for member 123.
  records: { commands: [run('records --small 130 --large 130 --rounds 1 --baseline "$SITE"')], needs: ['backing'] },
  staff: { commands: [run('staff --small 60 --large 60 --rounds 1 --baseline "$SITE"')], needs: ['backing'] },
  // Readers choose among the last 200 articles.
  day: { commands: [run('day --minutes 0.25 --articles 200 --subscribers 5 --pages 10')], needs: ['backing'] },
  idle: { commands: [run('idle --seconds 1 --embargoes 1 --baseline "$BUILD"')], needs: ['backing'] },
  mail: { commands: [run('mail --small 8 --large 8 --baseline "$SITE"')] },
  // The conversion must outlast the pages and the short clip.
  video: { commands: [run('video --seconds 15 --pages 2')], needs: ['ffmpeg'] },
  // The first items expire after 30 days.
  wire: {
    commands: [
      'ffmpeg -v error -f lavfi -i testsrc2=size=1000x600 -frames:v 1 "$WORK/photo.jpg"',
      run('wire --photos "$WORK" --days 35'),
    ],
    needs: ['ffmpeg'],
  },
  search: {
    commands: [run('search --articles 100 --queries 10 --collections cacm --folder "$WORK/index"')],
    needs: ['corpora'],
  },
  // These five read whole corpora, because their scores mean nothing for a part.
  'ingestion/feeds': { commands: [ingestion('feeds')], needs: ['corpora'] },
  'ingestion/wires': { commands: [ingestion('wires')], needs: ['corpora'] },
  'ingestion/news': { commands: [ingestion('news')], needs: ['corpora'] },
  'ingestion/html': { commands: [ingestion('html')], needs: ['corpora'] },
  'ingestion/duplicates': { commands: [ingestion('duplicates')], needs: ['corpora'] },
  'ingestion/limits': { commands: [ingestion('limits terms')] },
  // Fifty sources include each kind of bad one.
  'ingestion/sources': { commands: [ingestion('sources --sources 50 --minutes 1')] },
  'ingestion/hostile': { commands: [ingestion('hostile --seconds 2 --rate 10')] },
  'ingestion/drop': { commands: [ingestion('drop --files 30 --bad 3')] },
  site: { commands: ['tests/bench/site/run --runs 1'], needs: ['chromium'], minutes: 20 },
  live: { commands: ['node tests/bench/live/run.mjs --pages 2'] },
  pictures: {
    commands: [
      'dotnet run --no-build -c Release --project tests/bench/pictures tests/Unit/Pictures/Files/adobe-rgb.jpg',
    ],
  },
};
