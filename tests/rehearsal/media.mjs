// Makes the rehearsal's pictures and videos, and checks a video as a player gets it.
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { runProgram } from './installation.mjs';

const location = '+52.3731+004.8922/';
const fixedPointOne = 0x10000;

async function encode(file, options) {
  await runProgram('ffmpeg', '-v', 'error', '-y', ...options.split(' '), file);
  return readFile(file);
}

export async function makePicture(folder, pattern) {
  const picture = await encode(join(folder, 'picture.jpg'), `-f lavfi -i ${pattern}=size=1200x800 -frames:v 1`);
  return new Blob([picture], { type: 'image/jpeg' });
}

async function record(file, codec, seconds = 3) {
  const sources = `-f lavfi -i testsrc2=size=1280x720:rate=30 -f lavfi -i sine -t ${seconds}`;
  const tags = `-movflags use_metadata_tags -metadata com.apple.quicktime.location.ISO6709=${location}`;
  const video = await encode(file, `${sources} ${codec} -preset ultrafast -pix_fmt yuv420p -c:a aac ${tags}`);
  assert.ok(video.includes(location), 'ffmpeg wrote no location');
  return video;
}

/** An MP4 that browsers play as it is, 1280 by 720, with its location. */
export async function makeWebVideo(folder) {
  return new Blob([await record(join(folder, 'web.mp4'), '-c:v libx264')], { type: 'video/mp4' });
}

/** A video as a phone saves it when held upright: HEVC in QuickTime, on its side, with its location. */
export async function makePhoneVideo(folder, seconds) {
  const video = await record(join(folder, 'phone.mov'), '-c:v libx265 -tag:v hvc1', seconds);
  // ffmpeg 5 and 7 have no common option for the rotation. This writes a quarter turn into the matrix of the first
  // track's header (ISO/IEC 14496-12, 8.3.2), whose rows have three numbers.
  const matrix = video.indexOf('tkhd', video.lastIndexOf('moov')) + 44;
  [0, fixedPointOne, 0, -fixedPointOne, 0].forEach((value, index) => video.writeInt32BE(value, matrix + index * 4));
  return new Blob([video], { type: 'video/quicktime' });
}

/** Checks that the video of a page plays and seeks, has a size such as "720x1280" and a poster, and no location. */
export async function assertPlayable({ site, folder }, page, size) {
  const url = page.findUrl('(?:video|source)', 'src');
  const video = await site.visitor.download(url, 'video/mp4');
  assert.ok(!video.includes(location), `${url} still has its location`);
  await site.visitor.download(page.findUrl('video', 'poster'), 'image/');

  const part = await site.visitor.send(url, { headers: { range: 'bytes=1000-1999' } });
  assert.equal(part.status, 206, `${url} returned ${part.status} for a range`);
  assert.ok(video.subarray(1000, 2000).equals(Buffer.from(await part.arrayBuffer())), `${url} returned a wrong range`);

  const file = join(folder, 'played.mp4');
  await writeFile(file, video);
  const { streams } = JSON.parse(await runProgram('ffprobe', '-v', 'error', '-show_streams', '-of', 'json', file));
  assert.equal(streams.map(stream => stream.codec_name).join(), 'h264,aac');
  assert.equal(`${streams[0].width}x${streams[0].height}`, size);
  await runProgram('ffmpeg', '-v', 'error', '-xerror', '-i', file, '-f', 'null', '-');
}
