// Bundles each src/NAME.ts into ../Assets/NAME.js, and minifies the scripts and stylesheets of the readers' site. The
// results are committed, so that the .NET SDK is all that a build of Broadsheet needs. With --verify it writes nothing,
// and fails if a committed file differs from its source.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { build, transform } from "esbuild";

process.chdir(import.meta.dirname);
const isVerifying = process.argv.includes("--verify");

/** The licence notices of the packages in a bundle. Packages with the same text share one notice. */
function licenceNotices(inputs) {
  const packages = new Set(inputs.flatMap((path) => path.match(/^node_modules\/(@[^/]+\/)?[^/]+/)?.[0] ?? []));
  const notices = new Map();
  for (const folder of [...packages].sort()) {
    const file = readdirSync(folder).find((name) => /^licen[cs]e/i.test(name));
    if (!file) throw new Error(`${folder} has no licence file.`);
    const text = readFileSync(`${folder}/${file}`, "utf8").trim();
    notices.set(text, [...(notices.get(text) ?? []), folder.replace("node_modules/", "")]);
  }
  return [...notices].map(([text, names]) => `/*! ${names.join(", ")}\n\n${text}\n*/\n`).join("");
}

/** Writes a built file, or with --verify compares it. */
function emit(target, text) {
  if (!isVerifying) {
    writeFileSync(target, text);
  } else if (!existsSync(target) || readFileSync(target, "utf8") !== text) {
    console.error(`${target} differs from its source. Run: npm run build --prefix services/Newsroom/Editor`);
    process.exitCode = 1;
  }
}

mkdirSync("../Assets", { recursive: true });
for (const entry of readdirSync("src").filter((name) => /^[^.]+\.ts$/.test(name))) {
  const target = `../Assets/${entry.replace(/\.ts$/, ".js")}`;
  const { outputFiles, metafile } = await build({
    entryPoints: [`src/${entry}`],
    bundle: true,
    minify: true,
    format: "iife",
    target: "es2022",
    legalComments: "none",
    metafile: true,
    write: false,
  });
  const header = `// Built from Editor/src/${entry} by "npm run build". Do not edit.\n`;
  emit(target, header + outputFiles[0].text + licenceNotices(Object.keys(metafile.inputs)));
}

// These get no header, because they are inlined in pages or joined into one stylesheet.
const rendering = "../../Rendering";
mkdirSync(`${rendering}/Minified`, { recursive: true });
for (const name of readdirSync(`${rendering}/Assets`).filter((name) => /\.(js|css)$/.test(name))) {
  const { code, warnings } = await transform(readFileSync(`${rendering}/Assets/${name}`, "utf8"), {
    sourcefile: name,
    loader: name.endsWith(".css") ? "css" : "js",
    minify: true,
    target: "es2022",
    charset: "utf8",
    logLevel: "warning",
  });
  // A syntax error in CSS is only a warning.
  if (warnings.length > 0) process.exitCode = 1;
  emit(`${rendering}/Minified/${name}`, code.trimEnd());
}

// Readers get hls.js from the site itself. The full build has alternative audio tracks and subtitles, which channels
// use.
const hls = await build({
  entryPoints: ["node_modules/hls.js/dist/hls.mjs"],
  minify: true,
  format: "esm",
  target: "es2020",
  legalComments: "none",
  write: false,
});
emit(`${rendering}/Minified/hls.js`, hls.outputFiles[0].text + licenceNotices(["node_modules/hls.js/"]));

// libheif stays a file of its own, as its package has it, so that it can be replaced (LGPL). This build needs no
// WebAssembly, which the content security policy forbids.
const libheif = readFileSync("node_modules/libheif-js/libheif/libheif.js", "utf8");
emit("../Assets/libheif.js", libheif + licenceNotices(["node_modules/libheif-js/"]));

// The lint skips these folders, so a file without a source would never be checked.
for (const name of readdirSync("../Assets").filter((name) => name.endsWith(".js"))) {
  if (name === "libheif.js" || existsSync(`src/${name.replace(/\.js$/, ".ts")}`)) continue;
  console.error(`../Assets/${name} has no source in src. Delete it, or move its code there.`);
  process.exitCode = 1;
}
for (const name of readdirSync(`${rendering}/Minified`)) {
  if (name === "hls.js" || existsSync(`${rendering}/Assets/${name}`)) continue;
  console.error(`${rendering}/Minified/${name} has no source in Assets. Delete it, or move its code there.`);
  process.exitCode = 1;
}
