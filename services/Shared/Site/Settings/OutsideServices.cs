using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Site.Settings;

/// <summary>
/// Checks the settings that connect the site to other services. Each message begins with the setting's name.
/// </summary>
public static partial class OutsideServices
{
    private const int MaxSnippet = 10_000;
    private const int MaxFile = 250_000;
    private const int MaxEntries = 30;

    /// <summary>The first error message; null if all is valid.</summary>
    public static Problem? FindProblem(SiteSettings site) =>
        site.AdsTxt?.Length > MaxFile
            ? new Problem($"adsTxt: give at most {MaxFile:N0} characters.")
                .WithCode("tooLong", ("count", MaxFile))
                .At("adsTxt")
        : site.Verification?.Length > MaxSnippet || PastedTags.ReadVerification(site.Verification) is null
            ? new Problem(
                "verification: give only tags like <meta name=\"google-site-verification\" content=\"…\">, at most 20."
            )
                .WithCode("settings.verification")
                .At("verification")
        : site.Analytics?.Length > MaxSnippet || PastedTags.ReadScripts(site.Analytics) is null
            ? new Problem(
                $"analytics: give only <script> elements, of at most {MaxSnippet:N0} characters and from https URLs."
            )
                .WithCode("settings.analytics", ("count", MaxSnippet))
                .At("analytics")
        : CheckHosts("analyticsHosts", site.AnalyticsHosts, mayBeWild: true)
            ?? CheckHosts("embedHosts", site.EmbedHosts, mayBeWild: false)
            ?? CheckFiles(site.Files ?? []);

    private static Problem? CheckHosts(string field, IReadOnlyList<string>? hosts, bool mayBeWild) =>
        hosts?.Count > MaxEntries
            ? new Problem($"{field}: give at most {MaxEntries} hosts.")
                .WithCode("tooMany", ("count", MaxEntries))
                .At(field)
        : hosts?.Select(host => host ?? "").FirstOrDefault(host => !PastedTags.IsHost(host, mayBeWild)) is { } wrong
            ? new Problem(
                $"{field}: “{wrong[..Math.Min(wrong.Length, 80)]}” is no host name. "
                    + "Write it like www.example.org, in lower case and without https://."
            )
                .WithCode("settings.host", ("host", wrong[..Math.Min(wrong.Length, 80)]))
                .At(field)
        : null;

    private static Problem? CheckFiles(IReadOnlyList<RootFileOptions> files) =>
        files.Count > MaxEntries
            ? new Problem($"files: give at most {MaxEntries} files.")
                .WithCode("tooMany", ("count", MaxEntries))
                .At("files")
            : files
                .Select(
                    (file, at) =>
                        file is not { Name: not null, Content: not null } || !FileName().IsMatch(file.Name)
                            ? new Problem(
                                $"files, number {at + 1}: give a name that ends in .txt, .html, .xml or .json, or "
                                    + "one below .well-known/."
                            )
                                .WithCode("settings.fileName")
                                .At($"files[{at}].name")
                        : file.Name is "sitemap.xml" or "opensearch.xml" or "podcast.xml" or "ads.txt"
                        || file.Name.Split('.')[0] is "feed" or "offline"
                        || files.Take(at).Any(other => other?.Name == file.Name)
                            ? new Problem($"files, number {at + 1}: the site already has /{file.Name}.")
                                .WithCode("taken", ("value", file.Name))
                                .At($"files[{at}].name")
                        : file.Content.Length > MaxSnippet
                            ? new Problem($"files, number {at + 1}: give at most {MaxSnippet:N0} characters.")
                                .WithCode("tooLong", ("count", MaxSnippet))
                                .At($"files[{at}].content")
                        : null
                )
                .FirstOrDefault(problem => problem is not null);

    [GeneratedRegex(
        @"\A(?:[A-Za-z0-9][A-Za-z0-9._-]{0,100}\.(?:txt|html|xml|json)"
            + @"|\.well-known/[A-Za-z0-9][A-Za-z0-9._-]{0,100})\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex FileName();
}
