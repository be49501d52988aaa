# Completes the SBOM of the NuGet packages with everything else that is shipped.

def licensed(expression): .licenses = [{expression: expression}];
def website(url): .externalReferences = [{type: "website", url: url}];
def package(kind; name; version):
  "pkg:\(kind)/\(name)@\(version)" as $purl
  | {type: "library", "bom-ref": $purl, name: name, version: version, purl: $purl};

# Packages that name their licence only by a file or a URL.
{
  "J2N": "Apache-2.0",
  "Lucene.Net": "Apache-2.0",
  "Lucene.Net.Analysis.Common": "Apache-2.0",
  "SQLite": "blessing",
  "Stripe.net": "Apache-2.0"
} as $licences

| [
    ($assets[0].project.frameworks[].downloadDependencies // [] | .[]
      | select($platform != "" and (.name | endswith(".App.Runtime." + $platform)))
      | package("nuget"; .name; .version | ltrimstr("[") | split(",")[0])
      | .type = "framework" | .copyright = "© .NET Foundation and Contributors" | licensed("MIT")),
    ($npm[0].packages | to_entries[] | select(.key != "" and (.value.dev | not)) | .value as $package
      | package("npm"; .key | split("node_modules/")[-1]; $package.version) | licensed($package.license)),
    ({type: "data", "bom-ref": "iptc-media-topics", name: "IPTC Media Topics (shortened)", copyright: "© IPTC"}
      | licensed("CC-BY-4.0") | website("https://creativecommons.org/licenses/by/4.0/")),
    ({type: "data", "bom-ref": "opencc", name: "OpenCC TSCharacters (shortened)", version: "1.4.2"}
      | licensed("Apache-2.0") | website("https://github.com/BYVoid/OpenCC"))
  ] as $others

| .metadata.timestamp = (env.SOURCE_DATE_EPOCH // now | tonumber | todate)
| .metadata.component |= licensed("Apache-2.0")
| .metadata.component["bom-ref"] as $root
| (.dependencies[] | select(.ref == $root) | .dependsOn) += [$others[]["bom-ref"]]
| .components[] |= (
    if $licences[.name] then licensed($licences[.name])
    elif any(.licenses[]?; .license.id // .expression) | not then error("Name the licence of \(.name) in sbom.jq.")
    # These libraries are linked into libvips.
    elif .name | startswith("NetVips.Native.") then
      .components = [$libvips[0] | to_entries[] | {type: "library", name: .key, version: .value}]
    else . end
  )
| .components += $others
