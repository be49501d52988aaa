using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Localization;
using Broadsheet.Rendering.Branding;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;

namespace Broadsheet.Rendering.Pages;

/// <summary>Invents the articles of a preview, in the edition's language and the owner's sections.</summary>
internal static partial class StandInArticles
{
    // A medium's id is a hash, so no upload has one of these.
    private const string PicturePrefix = "0000000000000000000000000000000";

    private static readonly int[] SectionOfHeadline = [0, 0, 1, 2, 0, 1, 2];
    private static readonly string[] Tints = ["#7f9db5", "#b59f7f", "#a58aa8", "#86a88f", "#8f97a8"];
    private static readonly Lazy<Dictionary<string, Words>> ByLanguage = new(ReadWords);

    public static List<Article> Create(SiteOptions site, Edition edition, DateTimeOffset now)
    {
        var primary = edition.Language.Split('-')[0].ToLowerInvariant();
        var words = ByLanguage.Value.GetValueOrDefault(primary) ?? ByLanguage.Value[BuiltInTexts.English];
        var sections = site.GetTaxonomy()
            .ListSections()
            .Where(section => section.Value is { Names.Count: 1, IsHidden: false })
            .Select(section => section.Value.Names[0])
            .ToList();
        var count = Math.Max(words.Headlines.Length, Math.Min(sections.Count, 2 * words.Headlines.Length));
        return [.. Enumerable.Range(0, count).Select(number => ArticleAddress.Assign(CreateOne(number), site))];

        Article CreateOne(int number)
        {
            var place = number % words.Headlines.Length;
            var time = now.AddMinutes(-40 * (number + 1));
            return new()
            {
                Id = $"standin{number:D9}",
                Version = 1,
                Language = edition.Language,
                Section =
                [
                    sections is [] ? words.Sections[SectionOfHeadline[place]] : sections[number % sections.Count],
                ],
                Headline = words.Headlines[place],
                Standfirst = words.Text,
                Body = string.Concat(Enumerable.Repeat($"<p>{words.Text} {words.Text}</p>", 4)),
                FirstPublished = time,
                Updated = time,
                Source = new() { Name = edition.Name },
                Pictures =
                [
                    new()
                    {
                        MediaId = PicturePrefix + (number % Tints.Length),
                        Width = 1600,
                        Height = 900,
                    },
                ],
            };
        }
    }

    /// <summary>Puts drawings in the place of the stand-ins' pictures, which have no files.</summary>
    public static string EmbedPictures(string html) =>
        PictureUrl().Replace(html, match => Draw(Tints[match.Groups[1].ValueSpan[0] - '0']));

    private static string Draw(string tint)
    {
        var drawing =
            "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 9' preserveAspectRatio='xMidYMid slice'>"
            + $"<path fill='{tint}' d='M0 0h16v9H0z'/><circle cx='11.5' cy='2.8' r='1' fill='#fff9'/>"
            + "<path fill='#0003' d='M0 9V7l4.5-3.5L9 7l2.5-1.5L16 8v1z'/></svg>";
        return "data:image/svg+xml;base64," + Convert.ToBase64String(Encoding.UTF8.GetBytes(drawing));
    }

    private static Dictionary<string, Words> ReadWords()
    {
        using var file = typeof(StandInArticles).Assembly.GetManifestResourceStream("stand-ins.json")!;
        return JsonSerializer.Deserialize<Dictionary<string, Words>>(file, JsonDefaults.Options)!;
    }

    [GeneratedRegex($"/media/{PicturePrefix}([0-4])/[^\\s\"']+", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex PictureUrl();

    private sealed record Words(string[] Sections, string[] Headlines, string Text);
}
